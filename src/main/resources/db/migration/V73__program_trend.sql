-- How the program stood hour by hour: its likely end, and the most that was seen taken of each limit. Owner: io.convoy.wave.
create table program_end (
    hour   timestamptz primary key,
    likely timestamptz not null
);
create table limit_use (
    hour timestamptz not null,
    name text        not null,
    used bigint      not null,
    most bigint      not null,
    primary key (hour, name)
);
