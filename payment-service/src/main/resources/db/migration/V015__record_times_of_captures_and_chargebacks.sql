-- Triggers write these times, so they stay complete while an earlier release runs beside this one.
alter table payments add column captured_at timestamptz;

-- said_at is the time of the capture until the answer to a cancellation replaces it and sets refund_reference. For a
-- payment that got so far before this migration, the time of its request is the nearest that is known.
create function record_capture() returns trigger language plpgsql as $$
begin
    new.captured_at := case
        when old.said_at is null then new.said_at
        when old.refund_reference is null then old.said_at
        else old.requested_at end;
    return new;
end $$;

-- A payment is inserted before it is captured, so only an update can bring a capture or a dispute.
create trigger record_capture before update on payments for each row
    when (new.captured_at is null and new.said_at is not null and new.status <> 'DECLINED')
    execute function record_capture();

-- The lost disputes of all payments.
create table chargebacks (
    order_id  uuid not null,
    reference text not null,
    -- The cursor of the export. It begins with the millisecond of lost_at, so it sorts together with refunds.id.
    id        uuid not null,
    -- Null for the payment's whole amount, which is what a dispute in another currency counts as.
    amount    numeric,
    lost_at   timestamptz not null,
    primary key (order_id, reference)
);
create index chargebacks_by_id on chargebacks (id);

-- A bank can reverse its decision, so rows are also deleted.
create function copy_chargebacks() returns trigger language plpgsql as $$
begin
    with lost as (
        select dispute ->> 'reference' as reference,
            case when dispute #>> '{amount,currency}' = new.currency then dispute #>> '{amount,amount}' end as amount
        from json_array_elements(new.details::json #> '{returns,disputes}') as dispute
        where dispute ->> 'outcome' = 'LOST'),
    reversed as (
        delete from chargebacks where order_id = new.order_id and reference not in (select reference from lost))
    insert into chargebacks (order_id, reference, id, amount, lost_at)
    select new.order_id, reference, refund_id(new.order_id || reference, new.updated_at), amount::numeric,
        new.updated_at
    from lost
    on conflict (order_id, reference) do update set amount = excluded.amount;
    return null;
end $$;

create trigger copy_chargebacks after update on payments for each row
    when (new.details like '%"disputes":[{%' or old.details like '%"disputes":[{%')
    execute function copy_chargebacks();
