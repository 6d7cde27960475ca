-- The saved schedule against which slip is measured. All rows are replaced together.
create table program_baseline (
    cluster   text primary key,
    wave      text        not null,
    starts_at timestamptz not null,
    ends_at   timestamptz not null,
    saved_at  timestamptz not null,
    saved_by  text        not null
);
