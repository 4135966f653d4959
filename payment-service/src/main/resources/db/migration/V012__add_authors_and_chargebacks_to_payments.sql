-- These are columns of their own, because the previous release drops what it does not know from the JSON in others.
alter table payments
    -- JSON: for each refund's key, the operator who requested it.
    add column refund_authors text,
    -- The amount in payment.charged-back, if that was the answer to the order's cancellation.
    add column charged_back_minor bigint,
    -- Refines the reason DECLINED_BY_PROVIDER.
    add column is_abandoned boolean not null default false;
