-- The person who is asked to review a cluster's plans. Owner: io.convoy.plan.
create table plan_reviewer (
    cluster  text primary key,
    reviewer text not null
);
