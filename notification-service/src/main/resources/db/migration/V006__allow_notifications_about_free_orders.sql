alter table notifications drop constraint notifications_total_minor_check,
    add constraint notifications_total_minor_check check (total_minor >= 0) not valid;
