-- Each set of JSON fields with which a service has started, for each type that it publishes.
create table warren_published_fields (
    id           uuid primary key default gen_random_uuid(),
    -- The id in warren_services, which stays the same when the service is renamed.
    service_id   uuid not null,
    type         text not null,
    -- The number of earlier sets of this type. A new set is compared with the last one.
    position     int not null,
    -- The sorted paths of the fields, one in each line. It is UTF-8, because the database's encoding may lack a letter.
    fields       bytea not null,
    -- False while the service may only be a consumer of the type.
    is_published boolean not null default false
);
