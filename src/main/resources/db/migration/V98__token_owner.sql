-- The people who have seen the current secret, one on each line, and when that secret replaced the first one.
alter table api_token
    add column owners     text not null default '',
    add column rotated_at timestamptz;

-- Every owner that a token has had. Rows outlive their token, because the four-eyes rule judges earlier decisions.
create table token_owner (
    token_id text not null,
    person   text not null,
    primary key (token_id, person)
);
