-- Of a publisher: the last event of each type about a subject, as the next one names them. Its row lock puts transactions in line.
create table ordered_subjects (
    subject      uuid primary key,
    predecessors text not null,
    last_at      timestamptz not null
);
create index ordered_subjects_by_time on ordered_subjects (last_at);

-- Of a consumer: the types that it handles in order, and since when its queue is known to get them.
create table ordered_types (
    type  text primary key,
    since timestamptz not null
);

-- Events that came before their turn. Ids are text, as those of dead letters are.
create table held_events (
    message_id text primary key,
    waits_for  text not null,
    held_at    timestamptz not null,
    properties bytea not null,
    body       bytea not null
);
create index held_events_by_predecessor on held_events (waits_for);
