-- The instances of all sagas of the service. The prefix avoids a clash with a table that the application already has.
create table warren_sagas (
    saga       text collate "C" not null,
    key        text collate "C" not null,
    status     text collate "C" not null,
    -- The steps in which the instance waits; null before its start and after its end.
    step       text collate "C",
    since      timestamptz not null,
    deadline   timestamptz,
    expires_at timestamptz,
    -- Whose erasure deletes the instance; null if the key is that UUID.
    subject    uuid,
    erased     boolean not null default false,
    data       json,
    progress   json not null,
    trace      text,
    -- One JSON array per line, so that appending needs no parsing.
    history    text not null,
    primary key (key, saga)
);
create index warren_sagas_waiting on warren_sagas (saga, status, step, since, key) include (deadline)
    where step is not null;
create index warren_sagas_by_deadline on warren_sagas (saga, deadline) where deadline is not null;
create index warren_sagas_by_expiry on warren_sagas (expires_at) where expires_at is not null;
create index warren_sagas_by_subject on warren_sagas (subject) where subject is not null;

-- What operators did to sagas. It outlives the instances, so it has no foreign key.
create table warren_saga_audit (
    id     bigint generated always as identity primary key,
    saga   text collate "C" not null,
    key    text collate "C" not null,
    action text not null,
    step   text,
    actor  text not null,
    note   text,
    at     timestamptz not null
);
create index warren_saga_audit_by_instance on warren_saga_audit (saga, key);
create index warren_saga_audit_by_time on warren_saga_audit (at);
