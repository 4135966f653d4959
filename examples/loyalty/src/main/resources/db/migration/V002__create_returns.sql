create table returns (order_id uuid, number int, worth numeric not null, primary key (order_id, number));
