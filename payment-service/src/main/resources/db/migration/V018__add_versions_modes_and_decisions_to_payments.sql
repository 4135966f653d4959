-- These are columns of their own, because the previous release drops what it does not know from the JSON in others.
alter table payments
    add column version bigint not null default 1,
    -- LIVE or TEST: the provider's mode at the capture. Null if it was not recorded.
    add column mode text,
    -- JSON: for each number in return_claims, the return's units and the unassigned money that was known. A return of
    -- an earlier release has no entry.
    add column return_details text,
    -- JSON: what operators have decided about money that was owed.
    add column refund_decisions text,
    -- Whether an earlier release held the cancellation's refund for a dispute. Null unless this release has written the
    -- row since the cancellation.
    add column is_cancellation_inherited boolean,
    -- Whether the payment is listed for an operator. Null if only an earlier release has assessed it.
    add column needs_operator boolean;

-- The service raises the version itself. An instance of the previous release changes a payment without doing so.
create function count_version() returns trigger language plpgsql as $$
begin
    new.version := old.version + 1;
    new.needs_operator := nullif(old.needs_operator, false);
    return new;
end $$;

create trigger count_version before update on payments for each row
    when (new.version = old.version and (new.status, new.updated_at, new.is_cancelled, new.return_claims)
        is distinct from (old.status, old.updated_at, old.is_cancelled, old.return_claims))
    execute function count_version();
