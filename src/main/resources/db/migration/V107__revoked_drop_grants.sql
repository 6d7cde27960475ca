-- The DROP permissions that a schema freeze has revoked on a cluster without guardrails. A row is written before the
-- permission is revoked, and deleted after it has been granted again.
create table revoked_drop_grant (
    cluster               text    not null,
    role                  text    not null,
    resource              text    not null,
    has_other_permissions boolean not null,
    primary key (cluster, role, resource)
);

-- How the nodes enforce an operator's freeze; null until that is known, and in freezes of earlier releases.
alter table operator_freeze add column protection text;
