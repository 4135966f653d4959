-- The condition is that of the class Payments, which assesses the few rows of earlier releases that it matches.
create index concurrently if not exists payments_that_may_need_an_operator on payments (payment_id)
    where needs_operator or needs_operator is null and (status in ('REFUND_FAILED', 'UNRESOLVED', 'DISPUTED')
        or status <> 'REFUNDED' and details ~ '"(WITHDRAWN|CANCELLED|LOST)"');
