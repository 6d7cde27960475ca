-- When each cluster's target was written, and by whom. Like plans, the rows outlive their cluster. Owner: io.convoy.inventory.
create table target_edit (
    cluster text        not null,
    at      timestamptz not null,
    editors text[]      not null
);
create index target_edit_cluster on target_edit (cluster, at);

-- The history abbreviates long changes, so the omitted fields may be the target's.
insert into target_edit
select cluster, at, array[actor] from cluster_change
where exists (select from unnest(facts) fact where fact ~ '^(target[.:]|and [0-9]+ more)');
