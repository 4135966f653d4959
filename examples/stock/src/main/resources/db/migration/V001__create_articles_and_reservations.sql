create table articles (
    sku      text primary key,
    on_hand  bigint not null check (on_hand >= 0),
    reserved bigint not null default 0 check (reserved >= 0)
);

-- One row for each order. It stays after a cancellation, because a request can still arrive.
create table reservations (
    order_id uuid primary key,
    state    text not null default 'RELEASED',
    answered boolean not null default false,
    refusal  text
);
create index reservations_by_state on reservations (state, order_id);

create table reservation_items (
    order_id uuid references reservations,
    sku      text references articles,
    quantity bigint not null check (quantity > 0),
    primary key (order_id, sku)
);
