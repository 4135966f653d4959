-- These are columns of their own, because the previous release drops what it does not know from the JSON in others.
alter table payments
    -- JSON: for each return's number, what the return is worth, in minor units.
    add column return_claims text,
    add column order_reference text,
    add column locale text,
    -- The payment method that paid, unless it was the first attempt's.
    add column paid_with text;
