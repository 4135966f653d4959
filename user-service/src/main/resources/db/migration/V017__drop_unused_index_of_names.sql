-- The search by name uses accounts_by_name_words.
drop index concurrently if exists accounts_by_name;
