create table points (order_id uuid primary key, user_id uuid not null, points bigint not null);
