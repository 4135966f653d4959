-- Rows are only ever added. A correction is a further row, which reverses an earlier one.
create table ledger (
    order_id           uuid not null,
    -- From 1 within the order.
    number             int not null,
    -- Null for a payment of which a restore lost the record.
    payment_id         uuid,
    capture_reference  text not null,
    -- LIVE or TEST; null for a payment of an earlier release.
    mode               text,
    order_reference    text,
    country            text,
    -- SALE, REFUND, REPAYMENT or CHARGEBACK. A reversal has the type of the entry that it reverses.
    type               text not null,
    reverses           int,
    -- The part of the export: SALES, REFUNDS, CHARGEBACKS or REVERSALS.
    section            text not null,
    -- Null for a refund from before the shop recorded such times, which is in no period.
    time               timestamptz,
    -- Orders the entries of one time.
    movement_id        uuid not null,
    key                text not null,
    status             text not null,
    provider_reference text,
    author             text,
    currency           char(3) not null,
    -- Negative for money that left the shop.
    amount_minor       bigint not null,
    -- JSON: the amount by tax rate, without its sign.
    parts              text not null,
    -- JSON: the returned units that it pays for; null if they are unknown.
    units              text,
    primary key (order_id, number)
);
create index ledger_by_time on ledger (section, time, movement_id, number);

-- The states of payments that the ledger has yet to book, which needs order-service. Triggers add them in the
-- payment's own transaction, so the ledger is also complete while an earlier release runs beside this one.
create table ledger_queue (
    id         bigint generated always as identity primary key,
    order_id   uuid not null,
    -- When the state began. Null for an opening state: what the payment had before the ledger existed.
    changed_at timestamptz,
    -- JSON: its refunds and chargebacks; null if it has none.
    movements  text
);
create index ledger_queue_by_order on ledger_queue (order_id);

-- The opening states of all payments with a movement since this time are in the queue or in the ledger. Without a row,
-- the copy has not begun.
create table ledger_copy (
    is_only_row boolean primary key default true check (is_only_row),
    copied_from timestamptz not null
);

create function movements_of(wanted uuid) returns text language plpgsql stable as $$
begin
    return (
        select json_agg(movement order by movement.id)::text from (
            select id, case status when 'REPAID' then 'REPAYMENT' else 'REFUND' end as type, key, amount::text,
                floor(extract(epoch from coalesce(created_at, 'epoch')) * 1000) as "timeMillis", status, reference,
                case status when 'REPLACED' then floor(extract(epoch from coalesce(updated_at, 'epoch')) * 1000) end
                    as "replacedAtMillis"
            from refunds where order_id = wanted
            union all
            select id, 'CHARGEBACK', reference, amount::text, floor(extract(epoch from lost_at) * 1000), 'LOST',
                reference, null
            from chargebacks where order_id = wanted) as movement);
end $$;

-- One statement, so that the checks and the state have the same snapshot.
create function queue_opening_state(wanted uuid) returns void language plpgsql as $$
begin
    insert into ledger_queue (order_id, movements)
    select wanted, movements_of(wanted)
    where not exists (select from ledger where order_id = wanted)
        and not exists (select from ledger_queue where order_id = wanted);
end $$;

create function keep_opening_state() returns trigger language plpgsql as $$
begin
    perform queue_opening_state(old.order_id);
    return new;
end $$;

-- The background copy may not have reached this payment, and its past periods must stay as they were.
create trigger keep_opening_state before update on payments for each row
    when (old.captured_at is not null and (new.details, new.status, new.refund_reference)
        is distinct from (old.details, old.status, old.refund_reference))
    execute function keep_opening_state();

-- An instance whose clock is far behind must not book into a period that has closed.
create function queue_state() returns trigger language plpgsql as $$
begin
    insert into ledger_queue (order_id, changed_at, movements)
    values (new.order_id, greatest(new.updated_at, clock_timestamp() - interval '30 minutes'),
        movements_of(new.order_id));
    return null;
end $$;

-- Triggers fire in the order of their names, and this one reads what copy_chargebacks and copy_refunds write.
create trigger queue_state after update on payments for each row
    when (new.captured_at is not null and (new.captured_at, new.details, new.status, new.refund_reference)
        is distinct from (old.captured_at, old.details, old.status, old.refund_reference))
    execute function queue_state();
