-- The names that the service has had, oldest first. Its inbox ids and dead letters keep the first one after a rename.
alter table warren_services add column used_names text[] not null default '{}';
