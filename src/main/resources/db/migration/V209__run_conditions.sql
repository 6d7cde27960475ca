-- The run's conditions as JSON, with the epoch for which they hold. An earlier release increments only the run's epoch.
alter table run add column conditions text;
