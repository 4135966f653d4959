-- A customer's own erasure looks for orders that were placed during its check.
create index concurrently if not exists reservations_by_user on reservations (user_id, order_id);
