-- A secured shop does not sell the units of V002. Only setting an article's units replaces them, and clears the mark.
alter table articles add column sample boolean not null default false;

update articles set sample = true
where (sku in ('book', 'sample', 'TEA') or sku in (select 'sku-' || n from generate_series(0, 96) n))
  and on_hand = 10000 and reserved = 0
  and not exists (select from deliveries where deliveries.sku = articles.sku)
  and not exists (select from reservation_items item where item.sku = articles.sku);
