-- The tables whose rows must be equal on both sides, and the function that hashes the rows.

-- A table is divided by the leading columns of its key, as long as their operators are in one schema and their values can be
-- read without user-defined functions. "apart" is true for what is not replicated: a materialized view, an unlogged table,
-- or an extension's table without a primary key.
create or replace view pgbaton_upgrade.tables as
  select c.oid as relation, format('%I.%I', n.nspname, c.relname) as name, key, operators, collated,
         c.relkind = 'm' or c.relpersistence = 'u'
           or exists (select from pg_depend where classid = 'pg_class'::regclass and objid = c.oid and deptype = 'e')
           and not exists (select from pg_index where indrelid = c.oid and indisprimary and indimmediate) as apart
    from pg_class c join pg_namespace n on n.oid = c.relnamespace
    left join lateral (
      select array_agg(expression order by place) as key, min(operators) as operators, bool_or(collated) as collated
        from (select *, bool_and(plain and operators = first) over (order by place) as leads
                from (select place, a.attcollation <> 0 as collated, s.nspname::text as operators,
                             first_value(s.nspname::text) over (order by place) as first,
                             y.typtype = 'b' or y.typname = 'anyenum' as plain,
                             quote_ident(a.attname) || case y.typtype when 'b' then '::' || format_type(y.oid, -1) else '' end
                               as expression
                        from (select indkey, indclass, indnkeyatts from pg_index
                               where indrelid = c.oid and (indisprimary or indisreplident)
                               order by indisprimary desc limit 1) i
                       cross join generate_series(0, indnkeyatts - 1) place
                        join pg_attribute a on a.attrelid = c.oid and a.attnum = indkey[place]
                        join pg_opclass o on o.oid = indclass[place]
                        join pg_namespace s on s.oid = o.opcnamespace
                        join pg_type y on y.oid = o.opcintype) columns) columns
       where leads) k on true
   where c.relkind in ('r', 'm') and c.relispopulated and c.relpersistence <> 't'
     and n.nspname !~ '^(pg_|(information_schema|pgbaton(_upgrade|_template)?)$)';

-- Returns a hash of the rows that match the condition. The order of rows and columns does not affect it.
create or replace function pgbaton_upgrade.sum_of(relation regclass, condition text) returns text
  language plpgsql stable
  set search_path = pg_catalog, pg_temp set timezone = 'UTC' set datestyle = 'ISO, YMD' set intervalstyle = 'postgres'
  set extra_float_digits = 3 set bytea_output = 'hex' set lc_monetary = 'C' set row_security = off set lock_timeout = '1s'
  as $$
declare
  found text;
begin
  execute format('select concat(count(*), '' '', sum(hashtextextended(row(%s)::text, %s))) from only %s where %s',
                 (select string_agg(quote_ident(attname), ', ' order by attname) from pg_attribute
                   where attrelid = relation and attnum > 0 and not attisdropped and attgenerated = ''),
                 (select ('x' || md5(word))::bit(64)::bigint from pgbaton_upgrade.secret), relation, condition) into found;
  return found;
end $$;
