-- What was last announced about each wait, cutover and expected end. Owner: io.convoy.notify.
create table announcement (
    matter  text primary key,
    content text not null
);
