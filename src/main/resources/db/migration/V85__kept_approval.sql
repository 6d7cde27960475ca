-- The newest revision that a reviewer has declined in favour of the approved one. Owner: io.convoy.plan.
alter table approval add column declined_revision integer;
