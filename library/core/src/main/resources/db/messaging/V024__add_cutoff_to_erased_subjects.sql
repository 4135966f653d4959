-- An event about the person that was published before this time reaches no handler. It is earlier than erased_at if
-- the erasing transaction has published other events, or the publisher's clock is ahead. Earlier releases leave it null.
alter table erased_subjects add column drops_before timestamptz;
