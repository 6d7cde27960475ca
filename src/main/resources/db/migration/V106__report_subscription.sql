create table report_subscription (
    address    text        not null,
    -- An empty text stands for the whole fleet.
    customer   text        not null,
    weekday    integer     not null,
    hour       integer     not null,
    due_at     timestamptz not null,
    -- The end of the current attempt's lease, or after a failure the time of the next attempt.
    not_before timestamptz,
    attempts   integer     not null default 0,
    problem    text,
    sent_at    timestamptz,
    primary key (address, customer)
);
