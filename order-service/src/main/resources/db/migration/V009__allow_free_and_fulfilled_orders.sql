alter table orders add column fulfilled_at timestamptz,
    drop constraint orders_total_minor_check,
    add constraint orders_total_minor_check check (total_minor >= 0) not valid;
