-- The commands of sagas that have no reply yet. A key may be personal data, so only its hash is stored.
create table warren_saga_commands (
    id         uuid primary key,
    saga       text collate "C" not null,
    key_hash   int not null,
    expires_at timestamptz not null
);
create index warren_saga_commands_by_expiry on warren_saga_commands (expires_at);

-- The requests, replies and compensations of the steps, with which the check of a release compares its own.
alter table warren_saga_definitions add column links text[] not null default '{}';
