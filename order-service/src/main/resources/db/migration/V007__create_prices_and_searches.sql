-- Whom the payment waits for, by the payment's event of that sequence.
alter table orders add column delayed_by text, add column delay_sequence bigint;

-- The periods of one sku and currency do not overlap: they are only ever written together.
create table prices (
    id           uuid primary key,
    sku          text not null,
    currency     char(3) not null,
    amount_minor bigint not null check (amount_minor >= 0),
    valid_from   timestamptz,
    valid_until  timestamptz check (valid_until > valid_from)
);

create index prices_by_sku on prices (sku);

-- Who searched, and which orders they were shown. Not what they typed: that may name somebody who is erased later.
create table searches (
    id      uuid primary key,
    at      timestamptz not null,
    by_whom text not null,
    kind    text not null,
    shown   uuid[] not null
);

create index searches_by_time on searches (at);
