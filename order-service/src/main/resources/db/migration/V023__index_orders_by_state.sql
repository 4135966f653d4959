-- Each list reads one range of one of these indexes for each state that it includes.
create index concurrently if not exists orders_by_state
    on orders (order_state(status, outstanding, fulfilled_at), id);
create index concurrently if not exists orders_by_user_and_state
    on orders (user_id, order_state(status, outstanding, fulfilled_at), id);
create index concurrently if not exists orders_by_total_and_state
    on orders (total_minor, currency, order_state(status, outstanding, fulfilled_at), id);
create index concurrently if not exists orders_by_reference_and_state
    on orders (reference, order_state(status, outstanding, fulfilled_at), id) where reference is not null;
-- If it began with the column user_id, the planner could prefer orders_by_user_and_state and sort.
create index concurrently if not exists orders_by_user_reference_and_state
    on orders ((user_id::text || reference), order_state(status, outstanding, fulfilled_at), id)
    where reference is not null;

drop index concurrently if exists orders_by_status;
drop index concurrently if exists orders_to_fulfill;
drop index concurrently if exists orders_fulfilled;
drop index concurrently if exists orders_cancelled_after_fulfillment;
drop index concurrently if exists orders_by_user;
drop index concurrently if exists orders_by_total;
drop index concurrently if exists orders_by_reference;
drop index concurrently if exists orders_by_user_and_reference;
