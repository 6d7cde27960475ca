-- What one reader is told about one event, and the state of its delivery. Owner: io.convoy.notify.
create table notice (
    number      bigint      generated always as identity primary key,
    route       text        not null,
    recipient   text        not null,
    address     text        not null,
    event       text        not null,
    notice_key  text        not null,
    subject     text        not null,
    title       text        not null,
    body        text        not null,
    path        text        not null,
    happened_at timestamptz not null,
    urgent      boolean     not null,
    created_at  timestamptz not null,
    state       text        not null,
    message     text,
    attempts    integer     not null,
    due_at      timestamptz,
    reason      text        not null,
    sent_at     timestamptz
);

create index notice_open on notice (route, address, number) where state in ('WAITING', 'UNROUTABLE');
create index notice_by_key on notice (notice_key, route);
