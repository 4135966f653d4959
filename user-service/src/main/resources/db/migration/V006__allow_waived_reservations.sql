-- WAIVED: the order was accepted while credit limits were turned off.
alter table reservations drop constraint reservations_status_check,
    add constraint reservations_status_check
        check (status in ('RESERVED', 'WAIVED', 'REFUSED', 'RELEASED', 'TOMBSTONE')) not valid;
