-- The digests of the deadline, cutover dates and calendars that a program file has set, separated by spaces.
alter table program add column file_entries text not null default '';
