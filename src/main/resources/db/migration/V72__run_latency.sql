-- What the clients of clusters in runs feel, a sample a minute. Owner: io.convoy.execution.
create table run_latency (
    run           uuid             not null references run (id) on delete cascade,
    at            timestamptz      not null,
    median_micros bigint           not null,
    p99_micros    bigint           not null,
    requests      double precision not null,
    failures      double precision not null,
    primary key (run, at)
);
create index run_latency_at on run_latency (at);
