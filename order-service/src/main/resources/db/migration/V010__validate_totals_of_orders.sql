alter table orders validate constraint orders_total_minor_check;
