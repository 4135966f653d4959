-- awaiting and refused_by hold the names of approvers, separated by commas.
--
-- Earlier releases take an order that awaits approval for one that awaits credit, and would charge or confirm it.
-- They write neither awaiting nor approval_sequence, but raise sequence with every event. So the check rolls back all
-- their changes but the two that are right: moving the deadline, and cancelling an order with credit on request.
alter table orders add column awaiting text,
    add column approval_sequence bigint,
    add column refused_by text,
    add column refusal_code text,
    add constraint orders_approval_check check (
        awaiting is null
        or status = 'PLACED' and sequence = approval_sequence
        or status = 'CANCELLED' and reason = 'BY_CUSTOMER' and total_minor > 0 and outstanding in ('RELEASE', 'NOTHING')
    ) not valid;
