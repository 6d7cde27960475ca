create table directory_entry (
    id          uuid primary key,
    place       bigint generated always as identity,
    kind        text        not null,
    name        text        not null,
    name_key    text        not null,
    external_id text,
    active      boolean     not null,
    attributes  text        not null,
    version     bigint      not null,
    created_at  timestamptz not null,
    modified_at timestamptz not null,
    unique (kind, name_key)
);
create index directory_entry_by_place on directory_entry (kind, place);
create index directory_entry_by_external_id on directory_entry (external_id);

create table directory_member (
    group_id uuid not null references directory_entry on delete cascade,
    user_id  uuid not null references directory_entry on delete cascade,
    primary key (group_id, user_id)
);
create index directory_member_by_user on directory_member (user_id);

-- The last time at which a user name lost its access. The row outlives the user, so that a deleted user stays locked out.
create table directory_lockout (
    name_key  text primary key,
    user_id   uuid        not null,
    locked_at timestamptz not null
);
