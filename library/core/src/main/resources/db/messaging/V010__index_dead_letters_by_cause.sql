-- Groups parked dead letters by handler, type and reason, ignoring the ids and numbers in the reason. The key is a hash
-- because a reason can exceed the size of an index entry. DeadLetterGroups must use the same expression.
create index concurrently if not exists dead_letters_by_cause on dead_letters (
    hashtextextended(handler || ' ' || coalesce(type, '') || ' '
        || regexp_replace(left(reason, 1000), '[0-9A-Za-z_-]*[0-9][0-9A-Za-z_-]*', '#', 'g'), 0),
    id
) where status = 'PARKED';
