-- Support searches for a reference in any case, or for its end.
create index concurrently if not exists orders_by_end_of_reference
    on orders (reverse(lower(reference))) where reference is not null;
