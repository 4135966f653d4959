create table if not exists orders (id uuid primary key, item text not null);
create table if not exists parcels (order_id uuid not null);
create table if not exists shelf (item text primary key);
insert into shelf values ('book') on conflict do nothing;
