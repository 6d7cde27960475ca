-- The CSV files that replace Convoy's built-in catalogue of machine types and its rates.
create table price_table (
    name     text primary key,
    document text not null
);
