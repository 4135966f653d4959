create table mine as select to_regclass('outbox') is null as is_first;
