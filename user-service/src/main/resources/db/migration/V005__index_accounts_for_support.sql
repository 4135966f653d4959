create index concurrently if not exists accounts_by_email on accounts ((lower(email) collate "C"));
-- The words of a name without their accents, as Users asks for them. A database of one byte a letter cannot normalize.
create index concurrently if not exists accounts_by_name on accounts
    using gin (to_tsvector('simple', lower(case when length('é') = octet_length('é') then name
        else regexp_replace(normalize(name, NFKD), '[\u0300-\u036f]', '', 'g') end)));
