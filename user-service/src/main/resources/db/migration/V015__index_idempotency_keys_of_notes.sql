create unique index concurrently if not exists notes_by_key on notes (key_hash) where key_hash is not null;
