-- Lets the sweep count the unsent messages without reading those that are scheduled for later.
-- This script must not make publishers wait. If the table is large or in use, Warren builds the index in the background.
do $$
begin
    if pg_relation_size('outbox') <= 1024 * 1024 then
        lock table outbox in share mode nowait;
        create index if not exists outbox_unsent on outbox (claimed_at, said_at) where claimed_at >= said_at;
    end if;
exception when lock_not_available then
    null;
end
$$;
