-- The database's half of the marker that each service also keeps on the broker, and the gap that a difference has opened.
create table warren_markers (
    service         text primary key,
    -- The latest markers, newest first. Each is committed here before it is sent to the broker.
    written         uuid[] not null default '{}',
    -- The marker that the broker last had.
    confirmed       uuid,
    -- Changes with each restart, fail-over and restore.
    server          text,
    checked_at      timestamptz not null default now(),
    -- Events that reached the journal earlier have left the service's queues.
    complete_until  timestamptz not null,
    -- Earlier events are never recovered. Setting it to now() dismisses a gap, also one that is not detected yet.
    ignored_until   timestamptz,
    gap_id          uuid,
    -- Null while the gap is only suspected.
    gap_cause       text,
    gap_noticed_at  timestamptz,
    -- Whether the missing events may have been handled before.
    gap_undone      boolean not null default false,
    -- The new broker that has the missing events. During a rolling move, other instances still use the old one.
    gap_broker      uuid,
    -- The queues that have lost events, or none if all may have.
    gap_queues      text[] not null default '{}',
    gap_approved_by text,
    -- The journal offset up to which the missing events are delivered.
    gap_offset      bigint not null default -1
);

-- Since when each handler has consumed each type. It has not missed earlier events.
create table warren_subscriptions (
    service       text not null,
    -- Empty for a decider and for unnamed handlers.
    handler       text not null,
    type          text not null,
    since         timestamptz not null,
    seen_at       timestamptz not null,
    -- The handler's queue, once its deletion would be noticed.
    watched_queue text,
    primary key (service, handler, type)
);
