-- The page shows the end of an id; its beginning and the day are ranges of the primary key.
create index concurrently if not exists orders_by_end_of_id on orders ((reverse(right(id::text, 8)) collate "C"));
create index concurrently if not exists orders_by_total on orders (total_minor, id);
create index concurrently if not exists orders_unsettled on orders (id) where outstanding <> 'NOTHING';
