-- The index accounts_by_name remains, because instances of the previous release use it during an upgrade.
create index concurrently if not exists accounts_by_name_words on accounts using gin (name_words(plain_name(name)));
create index concurrently if not exists accounts_by_whole_name on accounts (lower(name));
