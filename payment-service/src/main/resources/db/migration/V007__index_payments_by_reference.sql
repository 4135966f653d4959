-- Webhooks and support know a payment by what the provider calls it.
create index concurrently if not exists payments_by_capture on payments (capture_reference) where capture_reference is not null;
create index concurrently if not exists payments_by_refund on payments (refund_reference) where refund_reference is not null;
-- Beside payments_by_deadline, which the release before still asks.
create index concurrently if not exists payments_by_next_look on payments (deadline)
    where deadline is not null and status not in ('CAPTURING', 'REFUNDING', 'UNRESOLVED');
create index concurrently if not exists simulated_refunds_by_capture on simulated_provider_ledger (capture_reference)
    where capture_reference is not null;
