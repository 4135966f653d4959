-- One row: whether the shop took orders while customers' tokens could place them by default. Its checkout may depend on
-- that, so it must set orders.backend-only whenever it is secured.
create table backend_only_upgrade (had_orders boolean not null);

insert into backend_only_upgrade select exists (select from orders);
