-- When an order last stored or reused the address. An erasure must not overtake that order.
alter table addresses add column used_at timestamptz;
