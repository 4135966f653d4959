-- Delivery addresses, which are personal data. A row never changes, and orders and events hold only its id.
create table addresses (
    id      uuid primary key,
    user_id uuid not null,
    -- The SHA-256 hash of address, so that equal addresses of one user share an id.
    digest  text not null,
    -- JSON.
    address text not null,
    unique (user_id, digest)
);

-- A trigger deletes them, so that an erasure by an instance of an earlier release does so too.
create function delete_addresses_of_user() returns trigger language plpgsql as $$
begin
    delete from addresses where user_id = new.user_id;
    return null;
end
$$;

create trigger accounts_erase_addresses after update on accounts
    for each row when (old.name is not null and new.name is null)
    execute function delete_addresses_of_user();
