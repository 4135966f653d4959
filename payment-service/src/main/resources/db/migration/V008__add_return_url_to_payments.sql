-- Null if the shop's default applies.
alter table payments add column return_url text;
