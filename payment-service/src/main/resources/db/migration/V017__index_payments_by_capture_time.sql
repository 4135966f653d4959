-- For the list and the export of a period.
create index concurrently if not exists payments_by_capture_time on payments (captured_at, payment_id)
    where captured_at is not null;
create index concurrently if not exists payments_by_user_and_capture_time on payments (user_id, captured_at, payment_id)
    where captured_at is not null;
