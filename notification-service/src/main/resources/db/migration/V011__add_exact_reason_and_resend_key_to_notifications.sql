-- exact_reason may hold any reason, and cancellation_reason only those that format 13 can read. resend_key is a hash of
-- the caller and the idempotency key of the request that created a copy.
alter table notifications add column exact_reason text,
    add column resend_key uuid;
