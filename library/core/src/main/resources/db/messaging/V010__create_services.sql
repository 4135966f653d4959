-- The service that owns these tables. A service with another name is refused.
create table warren_services (
    name     text primary key,
    -- Distinguishes these tables from those in another database or schema.
    id       uuid not null default gen_random_uuid(),
    -- A guest shares the tables of another service, so it derives its inbox ids from its name.
    is_guest boolean not null default false
);

-- This row admits guests, because several services may already use tables from an earlier release. New tables do not keep it.
insert into warren_services (name) values ('*');
