create table parcels (
    id     bigint generated always as identity primary key,
    weight int not null
);
