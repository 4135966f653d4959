-- One row per restore, whose lost period is restored_to..restored_at. The command after-restore writes it before this
-- script may have run, so it creates the table and the column republish_from itself.
create table if not exists restores (restored_at timestamptz primary key, restored_to timestamptz not null);

alter table restores
    -- The events since this time may have been lost with the broker. Null if its journal had them.
    add column if not exists republish_from timestamptz,
    -- When order-service had published those events and the requests of the waiting orders again.
    add column resent_at timestamptz;
