-- Earlier releases kept the credit of a paid order reserved, and did not record which orders were paid. So every
-- reservation is released, including those of the few orders that are still open.
do $$
declare
    low uuid := '00000000-0000-0000-0000-000000000000';
    high uuid;
    holders uuid[];
begin
    loop
        select order_id into high from reservations where order_id >= low order by order_id offset 2000 limit 1;
        high := coalesce(high, 'ffffffff-ffff-ffff-ffff-ffffffffffff');
        -- Running instances also lock accounts first and in this order, so there is no deadlock.
        holders := array(
            select user_id from accounts
            where user_id = any(array(
                select user_id from reservations where order_id between low and high and status = 'RESERVED'))
            order by user_id for update);
        with released as (
            update reservations set status = 'WAIVED', paid = true
            where order_id between low and high and status = 'RESERVED' and user_id = any(holders)
            returning user_id, amount_minor)
        update accounts set reserved_minor = reserved_minor - sums.amount_minor
        from (select user_id, sum(amount_minor) as amount_minor from released group by user_id) as sums
        where accounts.user_id = sums.user_id and accounts.user_id = any(holders);
        commit;
        exit when high = 'ffffffff-ffff-ffff-ffff-ffffffffffff';
        low := high;
    end loop;
end $$;
