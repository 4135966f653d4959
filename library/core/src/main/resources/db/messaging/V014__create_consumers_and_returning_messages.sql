-- How far each instance has handled a queue that has several consumers. It is written only while a deadline is due.
create table warren_consumers (
    queue         text not null,
    instance      uuid not null,
    -- The period in which the queue had the same consumers. Both are null until the instance has caught up once.
    since         timestamptz,
    handled_until timestamptz,
    seen_at       timestamptz not null,
    primary key (queue, instance)
);

-- Messages of sagas that have left their queue and will return to it. The deadlines in their scope wait for them.
create table warren_returning_messages (
    inbox_id     uuid primary key,
    -- A hash, because a saga's key can be personal data.
    scope        bytea not null,
    published_at timestamptz not null,
    returns_at   timestamptz not null
);
create index warren_returning_messages_by_scope on warren_returning_messages (scope);
create index warren_returning_messages_by_return on warren_returning_messages (returns_at);
