-- An unfulfilled order without confirmed_at was confirmed at its updated_at, so no row has to be rewritten.
-- payment_abandoned refines the reason PAYMENT_DECLINED, because the previous release cannot read a new reason.
alter table orders
    add column confirmed_at timestamptz,
    add column cancelled_by text,
    add column payment_abandoned boolean not null default false;
