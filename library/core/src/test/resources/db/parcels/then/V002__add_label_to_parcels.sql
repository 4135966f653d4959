alter table parcels add column label text;
