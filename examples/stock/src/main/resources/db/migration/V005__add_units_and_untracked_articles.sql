-- An untracked article, such as a download, is always available.
alter table articles add column tracked boolean not null default true;

alter table reservations
    -- The revision of the order's rows in order_units; 0 if it has none.
    add column revision    int not null default 0,
    add column refused_sku text;

-- The shop's latest count for an order that has a shipment or a return. It can arrive before the order's request, and
-- can name unknown articles.
create table order_units (
    order_id uuid references reservations,
    sku      text,
    open     bigint not null check (open >= 0),
    removed  bigint not null check (removed >= 0),
    primary key (order_id, sku)
);
