-- details holds the exact lines, the locale and the first address, and history the shipments, returns and later
-- changes. Both are JSON, and null if the order has none of these. address_id is the current address in user-service.
--
-- Earlier releases would publish wrong events for an order with a charge, an address, a shipment or a return. They do
-- not write checked_sequence, but raise sequence with every event. So the check rolls back each of their events.
alter table orders add column details text,
    add column history text,
    add column address_id uuid,
    add column checked_sequence bigint,
    add constraint orders_release_check check (checked_sequence is null or checked_sequence = sequence) not valid;
