-- An abandoned run has ended, so its cluster may have another one.
drop index run_one_per_cluster;
create unique index run_one_per_cluster on run (cluster) where state not in ('SUCCEEDED', 'ROLLED_BACK', 'ABANDONED');
