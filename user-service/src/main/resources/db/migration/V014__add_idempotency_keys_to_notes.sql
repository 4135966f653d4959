-- A hash of the caller and the Idempotency-Key, or null if the request had no key.
alter table notes add column key_hash text;
