alter table orders validate constraint orders_release_check;
