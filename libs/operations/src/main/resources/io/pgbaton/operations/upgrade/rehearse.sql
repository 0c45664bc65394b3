-- Rehearses the steps of a major upgrade in an empty database of either version. A published table that cannot be updated
-- raises its error before it looks for rows, so no data is needed.
set session_replication_role = replica;
set client_min_messages = warning;
select pgbaton_upgrade.publish('${publication}');
select pgbaton_upgrade.remember();

do $$
declare
  t record;
  detail text;
begin
  for t in select format('%I.%I', schemaname, tablename) as name, a.attname as column
             from pg_publication_tables
             join lateral (select attname from pg_attribute
                            where attrelid = format('%I.%I', schemaname, tablename)::regclass and attnum > 0 and not attisdropped
                            order by attnum limit 1) a on true
            where pubname = '${publication}' loop
    begin
      execute format('update only %s set %I = default where false', t.name, t.column);
    exception when others then
      get stacked diagnostics detail = pg_exception_detail;
      raise warning 'table %: %', t.name, concat_ws('; ', sqlerrm, nullif(detail, ''));
    end;
  end loop;
end $$;
