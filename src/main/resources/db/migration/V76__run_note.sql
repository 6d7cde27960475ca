-- What a run keeps across its steps: proofs that later steps repeat, measurements for the evidence, and waivers.
create table run_note (
    run  uuid not null references run (id),
    name text not null,
    note json not null,
    primary key (run, name)
);
