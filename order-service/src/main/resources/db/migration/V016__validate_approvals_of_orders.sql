alter table orders validate constraint orders_approval_check;
