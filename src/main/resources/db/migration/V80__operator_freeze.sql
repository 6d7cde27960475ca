-- A schema freeze that an operator has set, independently of any run. The row is deleted once the nodes' guardrails are restored.
create table operator_freeze (
    cluster     text primary key,
    reason      text        not null,
    ends_at     timestamptz not null,
    set_by      text        not null,
    set_at      timestamptz not null,
    enforced_at timestamptz
);
