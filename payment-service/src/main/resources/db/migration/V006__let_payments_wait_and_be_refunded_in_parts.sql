-- Attempts, refunds and disputes, as JSON; null for a payment that is captured at once and refunded whole.
alter table payments add column details text,
    drop constraint payments_status_check,
    add constraint payments_status_check check (status in (
        'TOMBSTONE', 'CAPTURING', 'AWAITING_CUSTOMER', 'SETTLING', 'CAPTURED', 'DECLINED', 'REFUNDING', 'REFUND_PENDING',
        'REFUNDED', 'REFUND_FAILED', 'DISPUTED', 'UNRESOLVED')) not valid;

alter table simulated_provider_ledger drop constraint simulated_provider_ledger_capture_reference_key;
