-- The names of deleted and renamed groups. The directory keeps deciding for them, so a stale claim in a session grants nothing.
create table directory_retired_group (
    name_key text primary key
);
