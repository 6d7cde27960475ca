-- Who is notified about what, and the last audit entry that has been turned into notices. Owner: io.convoy.notify.
create table notification_route (
    name       text   primary key,
    definition text   not null,
    position   bigint not null
);

-- The people who take turns on call.
create table on_call_rota (
    only_row      boolean     primary key default true check (only_row),
    addresses     text        not null,
    starts_at     timestamptz not null,
    shift_seconds bigint      not null
);
