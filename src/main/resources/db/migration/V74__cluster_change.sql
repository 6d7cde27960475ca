-- Which facts of a cluster each import has changed. Owner: io.convoy.inventory.
create table cluster_change (
    id      uuid primary key,
    cluster text        not null references cluster (name) on delete cascade,
    at      timestamptz not null,
    actor   text        not null,
    facts   text[]      not null
);
create index cluster_change_cluster on cluster_change (cluster, at);
