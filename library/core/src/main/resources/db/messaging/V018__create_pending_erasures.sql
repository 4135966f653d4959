-- The erasures whose search of the dead letters is unfinished.
create table warren_erasures (
    id           bigint generated always as identity primary key,
    subject      uuid not null,
    -- The type of the erasing event, without its version. Only an instance that knows it can continue the search.
    erased_by    text not null,
    published_at timestamptz not null,
    -- The id of the last dead letter that was searched.
    position     uuid not null
);
create index warren_erasures_by_type on warren_erasures (erased_by, id);

-- Whose erasure clears the key and the note, also after the instance is deleted.
alter table warren_saga_audit add column subject uuid;
