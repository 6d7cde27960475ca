-- Which tenant a cluster has belonged to. A row applies to the audit entries after the sequence number "since", up to and including the
-- next row's. Rows outlive their cluster. Owner: io.convoy.inventory.
create table cluster_tenant (
    cluster text   not null,
    since   bigint not null,
    tenant  text,
    primary key (cluster, since)
);

-- The log lines of runs. Ids commit out of order, so readers follow "position", which RunLog assigns after the commit.
-- Owner: io.convoy.execution.
create table run_log (
    id             bigint generated always as identity primary key,
    position       bigint unique,
    audit_sequence bigint      not null,
    at             timestamptz not null,
    cluster        text        not null,
    run            uuid        not null,
    step           text        not null,
    is_warning     boolean     not null,
    message        text        not null
);

-- Exports, and how far each has come. "pending" is the sealed segment that has not been delivered yet. Owner: io.convoy.export.
create table export (
    id             text primary key,
    tenant         text,
    store          text        not null,
    location       text        not null,
    role           text,
    region         text,
    public_key     text        not null,
    created_at     timestamptz not null,
    created_by     text        not null,
    version        bigint      not null default 0,
    audit_sequence bigint      not null,
    audit_hash     text        not null,
    log_position   bigint      not null default 0,
    last_seal      text,
    pending        bytea,
    delivered_seal text,
    caught_up_at   timestamptz not null,
    problem        text
);
create unique index export_destination on export (coalesce(tenant, ''), store, location);
