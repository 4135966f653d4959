-- A later event that its publisher has not ordered becomes a dead letter. Those that are already on their way do not.
alter table ordered_types add column required_since timestamptz not null default now();
