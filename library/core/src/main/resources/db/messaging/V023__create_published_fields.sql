-- Each set of JSON fields with which a service has started, for each type that it publishes.
create table warren_published_fields (
    -- A new set is compared with the one that has the highest id.
    id           bigint generated always as identity primary key,
    -- The id in warren_services, which stays the same when the service is renamed.
    service_id   uuid not null,
    type         text not null,
    -- The sorted paths of the fields, one in each line. It is UTF-8, because the database's encoding may lack a letter.
    fields       bytea not null,
    -- False while the service may only be a consumer of the type.
    is_published boolean not null default false
);
