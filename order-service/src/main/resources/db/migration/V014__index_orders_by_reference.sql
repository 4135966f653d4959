-- An order without a reference is in neither index. The second serves a customer whose reference many others share.
create index concurrently if not exists orders_by_reference on orders (reference, id) where reference is not null;
create index concurrently if not exists orders_by_user_and_reference on orders (user_id, reference, id) where reference is not null;
