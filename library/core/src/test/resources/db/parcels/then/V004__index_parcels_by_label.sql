create index concurrently if not exists parcels_by_label on parcels (label);
