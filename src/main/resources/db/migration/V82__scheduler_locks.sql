-- Quartz inserts a missing lock row on first use, which fails the transaction of an instance that loses the race for it.
insert into qrtz_locks (sched_name, lock_name)
values ('runs', 'TRIGGER_ACCESS'), ('runs', 'STATE_ACCESS'), ('recurring', 'TRIGGER_ACCESS'), ('recurring', 'STATE_ACCESS')
on conflict do nothing;
