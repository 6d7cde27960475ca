-- One row for each succeeded run whose aftercare items have been created, even if it needs none.
create table aftercare (
    run_id    uuid primary key,
    cluster   text        not null,
    moved_at  timestamptz not null
);
create index aftercare_by_cluster on aftercare (cluster, moved_at);

create table aftercare_item (
    run_id        uuid    not null references aftercare on delete cascade,
    id            text    not null,
    place         integer not null,
    check_name    text    not null,
    title         text    not null,
    instructions  text    not null,
    manual        boolean not null,
    owner         text,
    due           date    not null,
    state         text    not null,
    detail        text    not null default '',
    evidence      text    not null default '',
    fraction      double precision,
    worked_millis bigint  not null default 0,
    working       boolean not null default false,
    checked_at    timestamptz,
    decided_by    text,
    decided_at    timestamptz,
    memory        text,
    errors        integer not null default 0,
    epoch         bigint  not null default 0,
    -- These two columns hold real time, also in a sandbox.
    next_poll     timestamptz,
    claimed_until timestamptz,
    primary key (run_id, id)
);
create index aftercare_item_by_next_poll on aftercare_item (next_poll) where next_poll is not null;
