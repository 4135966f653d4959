-- What each instance of a service declares, such as its handlers. The row outlives the instance by some minutes.
create table warren_instances (
    service        text not null,
    id             uuid not null,
    -- Each element has a kind, a name, an event type and a queue, separated by tabs.
    declared       text[] not null,
    seen_at        timestamptz not null,
    is_stopped     boolean not null,
    -- What no instance has declared since the latest of these times counts as removed. An operator may set it to now().
    removed_before timestamptz not null,
    primary key (service, id)
);

-- At its start, an instance of an earlier release deletes the types that it does not handle itself.
create rule warren_keep_declared as on delete to ordered_types
    where exists (
        select from warren_instances
        where not is_stopped and seen_at > now() - interval '30 seconds'
          and E'ORDERED\t' || old.type || E'\t\t' = any(declared))
    do instead nothing;

-- The ordered events that were held or have failed. The successors of a skipped event wait for those that are unfinished.
create table warren_waiting_events (
    -- A hash of the handler, the publisher and the subject.
    scope      uuid not null,
    message_id uuid not null,
    type       text not null,
    inbox_id   uuid not null,
    at         timestamptz not null,
    primary key (scope, message_id)
);
create index warren_waiting_events_by_time on warren_waiting_events (at);

-- The handlers that need no catch-up. Null stands for all.
alter table caught_up add column handlers text[];

-- When the handler last started after the service had run without it.
alter table warren_subscriptions add column returned_at timestamptz;
