-- Null if the order has no idempotency key.
alter table payments add column checkout_hash text;

-- One row for each restore, which lost the period from restored_to to restored_at. The command after-restore writes
-- it, and creates the table if the restored database is older than this migration.
create table if not exists restores (restored_at timestamptz primary key, restored_to timestamptz not null);
alter table restores
    -- When the provider's payments of the lost period were all in lost_payments.
    add column listed_at timestamptz,
    -- The last payment that was listed, after which an interrupted listing continues.
    add column list_cursor text;

-- The shop's payments that the provider created in or near a lost period, in any status. Their state is always read
-- from the provider.
create table lost_payments (
    reference         text primary key,
    -- The order for which it was created.
    order_id          uuid not null,
    checkout_hash     text,
    -- Null until it is listed, if the command reconcile claimed it first.
    restored_at       timestamptz,
    -- Either an order adopts the payment, or the command reconcile refunds it.
    adopted_by        uuid,
    refund_claimed_at timestamptz,
    check (adopted_by is null or refund_claimed_at is null)
);
create index lost_payments_by_order on lost_payments (order_id);
create index lost_payments_by_checkout on lost_payments (checkout_hash) where checkout_hash is not null;
