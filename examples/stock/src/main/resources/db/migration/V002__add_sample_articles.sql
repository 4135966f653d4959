-- For the demo, the live page, the sample checkout and generated load. Delete this file before you deploy.
insert into articles (sku, on_hand) values ('book', 10000), ('sample', 10000), ('TEA', 10000);
insert into articles (sku, on_hand) select 'sku-' || n, 10000 from generate_series(0, 96) n;
