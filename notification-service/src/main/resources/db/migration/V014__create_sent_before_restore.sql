-- The notifications that were sent in a period that a restore lost, as the journal shows. The command after-restore
-- writes them before this script may have run, so it creates the table itself.
create table if not exists sent_before_restore (notification_id uuid primary key);
