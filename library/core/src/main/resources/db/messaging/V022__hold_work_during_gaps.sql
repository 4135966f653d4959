alter table warren_markers
    -- The brokers that have had this database's markers, the latest first.
    add column brokers uuid[] not null default '{}',
    -- A marker on the broker that this database never wrote, and has not replaced yet.
    add column foreign_marker uuid,
    -- While this equals gap_id, delayed events and deadlines are held. Earlier releases change only gap_id.
    add column held_gap uuid,
    -- Whether that gap holds the queues too.
    add column holds_queues boolean not null default false;

-- The restore procedure of earlier releases had a trigger that moved delayed events about 1,140 years ahead.
drop function if exists warren_set_aside cascade;
update outbox set said_at = said_at - interval '10000000 hours', claimed_at = claimed_at - interval '10000000 hours'
where claimed_at > '3039-01-01' and said_at between '3040-01-01' and '3341-01-01';
