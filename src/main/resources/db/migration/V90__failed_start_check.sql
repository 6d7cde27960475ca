-- Why the last check before a cluster's start rejected its approved plan. The row is deleted when a check passes.
create table failed_start_check (
    cluster     text primary key,
    plan_digest text not null,
    reason      text not null
);
