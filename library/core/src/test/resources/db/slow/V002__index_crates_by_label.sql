create index concurrently if not exists crates_by_label on crates (label);
