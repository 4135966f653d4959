-- A paid order is stored as WAIVED with this flag, and not under a status of its own. Instances of the previous release
-- can then read it during an upgrade, and release nothing when it is cancelled.
alter table reservations add column paid boolean not null default false;
