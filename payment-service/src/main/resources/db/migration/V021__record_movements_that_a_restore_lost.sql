-- The restores whose lost period the ledger has read from the provider.
create table ledger_restores (
    restored_at    timestamptz primary key,
    -- Until when the provider's news of the lost payments are known. Null for a restore that an earlier release
    -- handled, whose periods stay as they are.
    followed_until timestamptz
);
insert into ledger_restores (restored_at) select restored_at from restores where listed_at is not null;

-- When the provider moved money in a lost period.
create table lost_movements (
    reference   text not null,
    is_reversal boolean not null,
    moved_at    timestamptz not null,
    restored_at timestamptz not null,
    primary key (reference, is_reversal)
);

-- The lost payments that the ledger has to read from the provider, unless an order has adopted them.
create table lost_payments_to_book (reference text primary key);
