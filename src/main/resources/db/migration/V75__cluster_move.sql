-- A cluster that has moved describes its new side. These columns keep its document from before the move, with the target, and the
-- strategy that moved it. Owner: io.convoy.inventory.
alter table cluster
    add column moved_from text,
    add column moved_by   text;
