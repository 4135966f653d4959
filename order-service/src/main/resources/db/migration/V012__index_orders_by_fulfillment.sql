-- Placing and confirming an order adds an entry only to the first index.
create index concurrently if not exists orders_to_fulfill on orders (id) where status = 'CONFIRMED' and fulfilled_at is null;
create index concurrently if not exists orders_fulfilled on orders (id) where fulfilled_at is not null;
create index concurrently if not exists orders_cancelled_after_fulfillment on orders (id) where status = 'CANCELLED' and fulfilled_at is not null;
