-- Numbers the states by which orders are listed, as the class Phase does: two numbers for each phase, of which the odd
-- one means fulfilled.
create function order_state(status text, outstanding text, fulfilled_at timestamptz) returns int
language sql immutable parallel safe as $$
    select 2 * array_position(
        '{PLACED,CREDIT_RESERVED,RELEASE_AND_REFUND,RELEASE,REFUND,NOTHING,CONFIRMED}'::text[],
        coalesce(outstanding, status)) + (fulfilled_at is not null)::int
$$;
