-- A database that new ones are copied from has no replication, so its tables and sequences are compared as a whole, each
-- time. Null where they are too large for that.
create or replace function pgbaton_upgrade.contents() returns table (name text, sum text)
  language sql stable security definer set search_path = pg_catalog, pg_temp
  as $$
    select name, case when sum(pg_table_size(relation)) over (order by pg_table_size(relation), name) < 5e7
                      then pgbaton_upgrade.sum_of(relation, 'true') end
      from pgbaton_upgrade.tables
    union all
    select format('%I.%I', schemaname, sequencename), concat('at ', last_value) from pg_sequences
  $$;
