-- The handlers that an operator has paused in all instances of a service.
create table warren_pauses (
    service text not null,
    handler text not null,
    actor   text not null,
    reason  text,
    since   timestamptz not null,
    primary key (service, handler)
);

-- The console fills these columns in the background, and builds their indexes. Without it they stay null.
alter table outbox add column search_keys uuid[];
alter table held_events add column search_keys uuid[];
alter table dead_letters
    add column search_keys     uuid[],
    add column cause           bigint,
    -- The version of the row from which both were derived.
    add column indexed_version int;
