-- A user without a credit limit has this flag and a limit_minor of 0.
alter table accounts add column unlimited boolean not null default false;
