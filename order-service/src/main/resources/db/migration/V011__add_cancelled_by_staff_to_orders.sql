-- The reason stays BY_CUSTOMER, which is the only one for a request that earlier releases can read.
alter table orders add column cancelled_by_staff boolean not null default false;
