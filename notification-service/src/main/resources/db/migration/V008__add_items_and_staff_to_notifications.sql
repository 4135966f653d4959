alter table notifications add column items text,
    add column cancelled_by_staff boolean not null default false;
