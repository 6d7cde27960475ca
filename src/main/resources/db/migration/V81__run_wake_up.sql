-- Set when a run needs a poll that starts after this moment, and cleared by the next claim. Owner: io.convoy.execution.
alter table run add column wake_up boolean not null default false;
