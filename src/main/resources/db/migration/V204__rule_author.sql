-- Who last changed each rule. Owner: io.convoy.program.targeting.
create table rule_author (
    -- The digest of the rule's definition, so that a rule which an older instance rewrites has no known author.
    digest        text primary key,
    actor         text    not null,
    administrator boolean not null
);
