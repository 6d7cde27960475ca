create table readiness_control (
    id       text primary key,
    place    integer not null,
    document text    not null
);
