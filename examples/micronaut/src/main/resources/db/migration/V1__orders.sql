create table orders (id uuid primary key, item text not null);
create table parcels (order_id uuid not null);
create table shelf (item text primary key);
insert into shelf values ('book');
