do $$
declare
    size constant bigint := 10000;
    newest constant bigint := (select max(id) from parcels);
begin
    for low in 1..newest by size loop
        update parcels set label = 'parcel ' || id where id between low and low + size - 1 and label is null;
        commit;
    end loop;
end $$;
