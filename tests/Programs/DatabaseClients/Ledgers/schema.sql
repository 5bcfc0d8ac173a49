create table entries (id integer primary key, added timestamptz default clock_timestamp(), token uuid default gen_random_uuid());
create table totals as select 0 as entries;
