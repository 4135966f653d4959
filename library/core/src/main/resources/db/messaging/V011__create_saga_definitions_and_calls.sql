-- Each definition of a saga that has run here. A process leaves the instances of a later definition to its processes.
create table warren_saga_definitions (
    fingerprint text primary key,
    saga        text collate "C" not null,
    steps       text[] not null,
    created_at  timestamptz not null,
    -- When a process with this definition was last running.
    seen_at     timestamptz not null
);

-- The calls that wait until their effect has a free place.
create table warren_saga_calls (
    saga       text collate "C" not null,
    key        text collate "C" not null,
    effect     text collate "C" not null,
    definition text not null,
    since      timestamptz not null,
    primary key (key, saga, effect),
    foreign key (key, saga) references warren_sagas (key, saga) on delete cascade
);
create index warren_saga_calls_by_effect on warren_saga_calls (effect, since);

-- An outage extends an instance's timeouts by the part of it that followed timeout_since, but not its other timers.
alter table warren_sagas
    add column timeout_since timestamptz,
    add column other_timer   timestamptz,
    -- Milliseconds that the timeouts in the column progress do not include yet.
    add column extension     bigint not null default 0;
