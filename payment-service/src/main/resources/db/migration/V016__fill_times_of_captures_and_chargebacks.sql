-- The update only fires the triggers of V015. It locks rows in the order of their keys, as the running service does.
do $$
declare
    low uuid := '00000000-0000-0000-0000-000000000000';
    high uuid;
begin
    loop
        select order_id into high from payments where order_id >= low order by order_id offset 5000 limit 1;
        update payments set captured_at = null
        where order_id = any(array(
            select order_id from payments
            where order_id between low and coalesce(high, 'ffffffff-ffff-ffff-ffff-ffffffffffff')
                and captured_at is null and said_at is not null and status <> 'DECLINED'
            order by order_id for update));
        commit;
        exit when high is null;
        low := high;
    end loop;
end $$;
