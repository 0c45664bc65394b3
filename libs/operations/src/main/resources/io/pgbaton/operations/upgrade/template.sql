-- Returns a hash of each table and the value of each sequence in a template database. Templates are not replicated, so they are
-- compared in full every time. The hash is null if the tables are too large for that.
create or replace function pgbaton_upgrade.contents() returns table (name text, sum text)
  language sql stable security definer set search_path = pg_catalog, pg_temp
  as $$
    select name, case when sum(pg_table_size(relation)) over (order by pg_table_size(relation), name) < 5e7
                      then pgbaton_upgrade.sum_of(relation, 'true') end
      from pgbaton_upgrade.tables
    union all
    select format('%I.%I', schemaname, sequencename), concat('at ', last_value) from pg_sequences
  $$;
