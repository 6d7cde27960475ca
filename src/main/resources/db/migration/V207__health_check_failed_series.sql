-- The series that must pass again before the check does, as a JSON array.
alter table health_check add column failed_series text not null default '[]';
