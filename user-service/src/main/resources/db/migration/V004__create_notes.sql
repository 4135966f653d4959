-- What support writes down about a user's orders. It is personal data, and goes when the user is erased.
create table notes (
    id       uuid primary key,
    user_id  uuid not null,
    order_id uuid not null,
    text     text not null,
    by_whom  text not null,
    at       timestamptz not null
);

create index notes_by_user on notes (user_id, id);
