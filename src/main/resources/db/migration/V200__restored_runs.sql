-- Earlier releases forgot a restore when the run continued. Only the audit record still shows it.
insert into run_note (run, name, note)
select run.id,
       'restored-record',
       json_build_object(
           'at', to_char(max(entry.at) at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"'),
           'isCompared', false)
from run
join audit_entry entry on entry.act = 'database.restored' and entry.at >= run.created_at
where run.state not in ('SUCCEEDED', 'ROLLED_BACK', 'ABANDONED')
group by run.id
on conflict do nothing;
