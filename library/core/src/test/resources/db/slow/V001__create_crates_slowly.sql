create table crates (label text);
select pg_sleep(1.2);
