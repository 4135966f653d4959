-- The shop's own cart or order number, which is only ever matched exactly.
alter table orders add column reference text collate "C";
