-- What operators did to handlers and waiting events. Dead letters and sagas have their own audit tables.
create table warren_console_audit (
    at     timestamptz not null,
    id     uuid not null,
    action text not null,
    target text not null,
    actor  text not null,
    primary key (at, id)
);
