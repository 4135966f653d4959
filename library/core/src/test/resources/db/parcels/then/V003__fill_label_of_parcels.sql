do $$
declare
    low bigint := (select min(id) from parcels);
    newest constant bigint := (select max(id) from parcels);
begin
    while low <= newest loop
        update parcels set label = 'parcel ' || id where id between low and low + 9999 and label is null;
        commit;
        low := (select min(id) from parcels where id > low + 9999);
    end loop;
end $$;
