-- Detects changes in PostgreSQL's system catalogs since the copy was made. All catalogs are covered, so no list of object types
-- is needed. Each row is converted to text that is the same on both sides: other objects appear by name, and values that the
-- server maintains itself are omitted.

-- A salt for the hashes. Without it, short values could be guessed from their hashes.
create table if not exists pgbaton_upgrade.secret (word text not null);
insert into pgbaton_upgrade.secret select gen_random_uuid() where not exists (select from pgbaton_upgrade.secret);

-- The tables with FORCE ROW LEVEL SECURITY, which is suspended while this side is inactive (following.sql).
create table if not exists pgbaton_upgrade.forced (relation oid primary key);

create table if not exists pgbaton_upgrade.remembered (
  catalog text, key text, version text not null, name text not null, whole text, sum text not null,
  primary key (catalog, key));

create or replace function pgbaton_upgrade.hash(value text) returns text
  language sql stable set search_path = pg_catalog, pg_temp
  as $$ select md5(word || value) from pgbaton_upgrade.secret $$;

-- Returns an ACL as text that does not depend on the order of the grants. A null ACL stands for the object type's default
-- privileges.
create or replace function pgbaton_upgrade.rights(acl aclitem[], kind text, owner oid) returns text
  language sql stable set search_path = pg_catalog, pg_temp
  as $$
    select string_agg(distinct format('%s %s %s', grantee::regrole, privilege_type, is_grantable), ',')
      from aclexplode(coalesce(acl, acldefault(kind::"char", owner)))
  $$;

create or replace function pgbaton_upgrade.names(catalog oid, objects oid[]) returns text
  language sql stable set search_path = pg_catalog, pg_temp
  as $$
    select string_agg(coalesce((pg_identify_object(catalog, object, 0)).identity, '-'), ',' order by place)
      from unnest(objects) with ordinality o (object, place)
  $$;

create or replace function pgbaton_upgrade.columns(relation oid, numbers int2[]) returns text
  language sql stable set search_path = pg_catalog, pg_temp
  as $$
    select string_agg(coalesce(quote_ident(attname), '-'), ',' order by place)
      from unnest(numbers) with ordinality n (number, place)
      left join pg_attribute on attrelid = relation and attnum = number
  $$;

-- Returns the object that another belongs to, if any, such as a column's table or a function's extension.
create or replace function pgbaton_upgrade.whole(catalog oid, object oid, part int) returns text
  language sql stable set search_path = pg_catalog, pg_temp
  as $$
    select type || ' ' || identity from (
      select catalog, object where part > 0
      union all
      (select refclassid, refobjid from pg_depend
        where classid = catalog and objid = object and objsubid = 0 and deptype in ('e', 'i', 'a')
        order by deptype <> 'e' limit 1)
      limit 1) w (class, id), pg_identify_object(class, id, 0)
  $$;

-- The catalogs that users change. Statistics, large object data, derived catalogs and per-server state are excluded. Shared
-- catalogs are compared only in database postgres.
create or replace view pgbaton_upgrade.compared as
  select oid, relname as name from pg_catalog.pg_class
   where relnamespace = 'pg_catalog'::regnamespace and relkind = 'r' and (not relisshared or current_database() = 'postgres')
     and relname !~ '^pg_(statistic(_ext_data)?|largeobject|shdepend|init_privs|replication_origin|subscription_rel)$';

-- The SQL fragments that read a row x of each catalog: its key, the object that it belongs to, and the text of each column.
create or replace view pgbaton_upgrade.catalogs as
  with keys as (
    select fktable, fkcols, pktable, is_array from pg_get_catalog_foreign_keys()
  ), columns as (
    select c.oid as catalog, c.name as relname, a.attname, a.attnum, a.atttypid, one.pktable, one.is_array,
           two.fkcols[1] as numbered,
           coalesce((select format('x.%I', fkcols[1]) from keys
                      where fktable = c.oid and pktable = 'pg_class'::regclass and cardinality(fkcols) = 1
                      order by fkcols[1] !~ 'relid$', length(fkcols[1]) limit 1), '0')
             as relation,
           coalesce((select format('x.%I', fkcols[1]) from keys
                      where fktable = c.oid and pktable = 'pg_authid'::regclass and fkcols[1] ~ '(owner|datdba)$'), '10')
             as owner
      from pgbaton_upgrade.compared c join pg_attribute a on a.attrelid = c.oid and a.attnum > 0
      left join keys one on one.fktable = c.oid and one.fkcols = array[a.attname::text]
      left join keys two on two.fktable = c.oid and two.fkcols[2] = a.attname and two.is_array
           -- Skip what VACUUM, ANALYZE and REINDEX write, storage locations, redundant columns, and passwords.
     where a.attname !~ '^(oid|rel(filenode|pages|tuples|all.*|frozenxid|minmxid|rewrite|toastrelid|has.*|natts|checks|type))$'
       and a.attname !~ '^(dat(frozenxid|minmxid|collversion|hasloginevt)|collversion|indcheckxmin|subskiplsn|typarray|rolpassword)$'
       and a.attname !~ '^((att|con)(inhcount|islocal)|att(num|cacheoff|hasmissing|missingval|hasdef)|adnum|(con|tg)parentid)$'
  ), texts as (
    select catalog, relname, attnum, attname,
           case when atttypid = 'pg_node_tree'::regtype then
                  case relname || '.' || attname
                    when 'pg_class.relpartbound' then 'pg_get_expr(x.relpartbound, x.oid)'
                    when 'pg_proc.prosqlbody' then 'pg_get_function_sqlbody(x.oid)'
                    when 'pg_rewrite.ev_action' then 'pg_get_ruledef(x.oid)'
                    when 'pg_rewrite.ev_qual' then 'null'
                    when 'pg_trigger.tgqual' then 'pg_get_triggerdef(x.oid)'
                    when 'pg_type.typdefaultbin' then 'null'
                    else format('pg_get_expr(x.%I, %s)', attname, relation) end
                when atttypid = 'aclitem[]'::regtype then
                  format('pgbaton_upgrade.rights(x.%I, %s, %s)', attname,
                         case relname when 'pg_class' then $s$case x.relkind when 'S' then 's' else 'r' end$s$
                                      when 'pg_attribute' then $s$'c'$s$
                                      when 'pg_proc' then $s$'f'$s$
                                      when 'pg_type' then $s$'T'$s$
                                      when 'pg_namespace' then $s$'n'$s$
                                      when 'pg_database' then $s$'d'$s$
                                      when 'pg_language' then $s$'l'$s$
                                      when 'pg_largeobject_metadata' then $s$'L'$s$
                                      when 'pg_foreign_data_wrapper' then $s$'F'$s$
                                      when 'pg_foreign_server' then $s$'S'$s$
                                      when 'pg_tablespace' then $s$'t'$s$
                                      when 'pg_parameter_acl' then $s$'p'$s$
                                      -- A default ACL (pg_default_acl) has no default of its own.
                                      else 'null' end, owner)
                when pktable is not null then
                  format('pgbaton_upgrade.names(%s, %s)', pktable::oid,
                         format(case when is_array then 'x.%I' else 'array[x.%I::oid]' end, attname))
                when numbered is not null then format('pgbaton_upgrade.columns(x.%I, x.%I)', numbered, attname)
                when attname = 'refobjid' then '(pg_identify_object(x.refclassid, x.refobjid, 0)).identity'
                when attname in ('objid', 'objoid') then 'null'
                -- Ignore that FORCE ROW LEVEL SECURITY is suspended while this side is inactive.
                when attname = 'relforcerowsecurity' then
                  '(x.relforcerowsecurity or exists (select from pgbaton_upgrade.forced where relation = x.oid))::text'
                -- Sort options, and skip pg_attver, which 17.12 sets on columns and other versions do not know.
                when atttypid = 'text[]'::regtype and attname <> 'proargnames' then
                  format($s$(select string_agg(o, ',' order by o) from unnest(x.%I) o where o not like 'pg_attver=%%')$s$, attname)
                -- An unset statistics target is either -1 or null.
                when attname like '%stattarget' then format('nullif(x.%I, -1)::text', attname)
                else format('x.%I::text', attname) end as text
      from columns
  )
  select relname as name,
         coalesce((select string_agg(format(case atttypid when 'regproc'::regtype then 'x.%I::oid' else 'x.%I' end, attname), ', '
                                     order by array_position(indkey::int2[], attnum))
                     from pg_index join pg_attribute on attrelid = indrelid and attnum = any(indkey)
                    where indrelid = catalog and indisprimary), 'x::text') as key,
         case when relname = 'pg_attribute' then format('%s, x.attrelid, x.attnum', 'pg_class'::regclass::oid)
              when relname = 'pg_largeobject_metadata' then format('%s, x.oid, 0', 'pg_largeobject'::regclass::oid)
              when relname = 'pg_enum' then format('%s, x.enumtypid, 0', 'pg_type'::regclass::oid)
              when relname in ('pg_description', 'pg_seclabel') then 'x.classoid, x.objoid, x.objsubid'
              when relname = 'pg_depend' then 'x.classid, x.objid, x.objsubid'
              when relname in ('pg_shdescription', 'pg_shseclabel') then 'x.classoid, x.objoid, 0'
              when relname = 'pg_db_role_setting' then
                format('case x.setrole when 0 then %s else %s end, case x.setrole when 0 then x.setdatabase else x.setrole end, 0',
                       'pg_database'::regclass::oid, 'pg_authid'::regclass::oid)
              when exists (select from pg_attribute where attrelid = catalog and attname = 'oid')
                then format('%s, x.oid, 0', catalog)
              else (select format('%s, x.%I, 0', pktable::oid, fkcols[1]) from keys
                     where fktable = catalog and cardinality(fkcols) = 1 order by fkcols[1] !~ '(relid|typid|cfg|noid)$' limit 1) end as object,
         -- Skip rows that are created implicitly with other objects, and have other names or are missing in other versions.
         case relname when 'pg_attribute' then $s$x.attnum > 0 and not x.attisdropped
                        and exists (select from pg_class where oid = x.attrelid and relkind in ('r', 'p', 'v', 'm', 'f', 'c'))$s$
                      when 'pg_class' then $s$x.relkind <> 't'$s$
                      when 'pg_constraint' then $s$x.contype <> 'n'$s$
                      -- Keep only extension membership, and the ownership of sequences by columns.
                      when 'pg_depend' then $s$x.classid <> 'pg_type'::regclass and x.deptype in ('e', 'x')
                        or x.classid = 'pg_class'::regclass and x.deptype = 'a' and x.refobjsubid > 0
                           and x.objid in (select seqrelid from pg_sequence)$s$
                      when 'pg_trigger' then 'not x.tgisinternal'
                      when 'pg_type' then $s$not exists (select from pg_class where oid = x.typrelid and relkind <> 'c')
                        and not exists (select from pg_type where typarray = x.oid)$s$
                      else 'true' end as counts,
         string_agg(format('%L, %s', attname, text), ', ' order by attnum) as texts
    from texts group by catalog, relname;

-- Returns the catalog rows that are new or have changed since the baseline was recorded, or all rows if there is no baseline.
create or replace function pgbaton_upgrade.news()
  returns table (catalog text, key text, version text, name text, whole text, state jsonb)
  language plpgsql set search_path = pg_catalog, pg_temp
  as $$
declare
  c pgbaton_upgrade.catalogs;
begin
  for c in select * from pgbaton_upgrade.catalogs loop
    return query execute format(
      'with other as materialized (
         select x.*, k.key as its_key, x.xmin::text as its_version
           from %1$I x cross join lateral (select concat_ws('' '', %2$s)) k (key)
          where (%4$s) and not exists (select from pgbaton_upgrade.remembered r
                                        where r.catalog = %1$L and r.key = k.key and r.version = x.xmin::text))
       select %1$L::text, its_key, its_version,
              replace(o.type || '' '' || o.identity, ''membership membership'', ''membership''), pgbaton_upgrade.whole(%3$s),
              jsonb_build_object(%5$s)
         from other x cross join lateral pg_identify_object(%3$s) o
        where o.identity !~ ''(^|in publication )(pg_temp|pg_toast|pg_toast_temp|pgbaton_upgrade|pgbaton_back)(_[0-9]+)?\M''
          and o.identity !~ ''(^| )(on|for) (pg_temp|pgbaton_upgrade)(_[0-9]+)?\.''',
      c.name, c.key, c.object, c.counts, c.texts);
  end loop;
end $$;

create or replace function pgbaton_upgrade.remember() returns void
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    delete from pgbaton_upgrade.remembered;
    insert into pgbaton_upgrade.remembered
      select catalog, key, version, name, whole, pgbaton_upgrade.hash(state::text) from pgbaton_upgrade.news();
  $$;

-- Returns the catalog columns of this version, which differ between versions. Returns null if there is no baseline.
create or replace function pgbaton_upgrade.known() returns text[]
  language sql stable security definer set search_path = pg_catalog, pg_temp
  as $$
    select array_agg(c.relname || '.' || a.attname)
      from pg_class c join pg_attribute a on a.attrelid = c.oid and a.attnum > 0
     where c.relnamespace = 'pg_catalog'::regnamespace and c.relkind = 'r'
       and exists (select from pgbaton_upgrade.remembered)
  $$;

-- Returns the baseline rows that no longer exist or are no longer compared, such as the row that a dropped column leaves
-- behind.
create or replace function pgbaton_upgrade.gone() returns table (catalog text, key text)
  language plpgsql stable set search_path = pg_catalog, pg_temp
  as $$
declare
  c pgbaton_upgrade.catalogs;
begin
  for c in select * from pgbaton_upgrade.catalogs loop
    return query execute format(
      'select r.catalog, r.key from pgbaton_upgrade.remembered r
         left join (select concat_ws('' '', %s) as key from %I x where %s) p on p.key = r.key
        where r.catalog = %L and p.key is null', c.key, c.name, c.counts, c.name);
  end loop;
end $$;

-- Removes the privilege MAINTAIN from an ACL if the other side, whose catalog columns are given, is older than version 17.
create or replace function pgbaton_upgrade.comparable(attribute text, value text, known text[]) returns text
  language sql immutable set search_path = pg_catalog, pg_temp
  as $$
    select case when attribute in ('relacl', 'defaclacl') and 'pg_database.dathasloginevt' <> all (known)
                then ltrim(regexp_replace(',' || value, ',([^,"]|"[^"]*")+ MAINTAIN [tf]', '', 'g'), ',')
                else value end
  $$;

-- Returns the objects that differ from the baseline, each with a hash of its current state. Only catalog columns that both
-- versions have are hashed, so a change that was made on both sides has the same hash on both.
create or replace function pgbaton_upgrade.changes(known text[]) returns table (name text, sum text)
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    with recursive present as materialized (
      select *, pgbaton_upgrade.hash(state::text) as sum from pgbaton_upgrade.news()
    ), before as materialized (
      select r.name, r.whole, r.sum from pgbaton_upgrade.remembered r join present using (catalog, key)
      union all
      select r.name, r.whole, r.sum from pgbaton_upgrade.remembered r join pgbaton_upgrade.gone() using (catalog, key)
    ), changed as (
      select p.name, p.whole,
             (select string_agg(concat(s.key, ' ', pgbaton_upgrade.comparable(s.key, s.value, known)), ' ' order by s.key)
                from jsonb_each_text(p.state) s
               where p.catalog || '.' || s.key = any(known)) as text
        from present p where not exists (select from before b where b.name = p.name and b.sum = p.sum)
      union all
      select b.name, b.whole, null
        from before b where not exists (select from present p where p.name = b.name and p.sum = b.sum)
    ), entire as materialized (
      -- Objects that were created or dropped as a whole. Their parts are not listed separately.
      select name, max(whole) as whole from changed group by name
       having not exists (select from before b where b.name = changed.name)
           or not exists (select from present p where p.name = changed.name)
    ), up as (
      select distinct name as part, name, whole, 0 as height from changed
      union all
      select up.part, e.name, e.whole, height + 1 from up join entire e on e.name = up.whole where height < 9
    ), top as (
      select distinct on (part) part, name from up order by part, height desc
    )
    select t.name, coalesce(pgbaton_upgrade.hash(string_agg(text, ' ' order by text)), 'gone')
      from changed c join top t on t.part = c.name group by 1
  $$;

-- Returns a fingerprint that changes with any catalog change, and with the prepared transactions, replication origins and
-- logical slots. It takes a few milliseconds, so it can run while clients wait. Temporary tables are ignored.
create or replace function pgbaton_upgrade.catalog() returns text
  language plpgsql security definer set search_path = pg_catalog, pg_temp
  as $$
declare
  schemas constant oid[] := array(select oid from pg_namespace where nspname ~ '^pg_(toast_)?temp_');
  relations constant oid[] := array(select oid from pg_class where relnamespace = any(schemas));
  sums text := (
    with lasting as materialized (
      select fktable, string_agg(format('%I <> all(%L)', fkcols[1], case pktable when 'pg_class'::regclass
                                                                                 then relations else schemas end), ' and ') as counts
        from pg_get_catalog_foreign_keys()
       where pktable in ('pg_class'::regclass, 'pg_namespace'::regclass) and cardinality(fkcols) = 1 and not is_array group by 1)
    select string_agg(format('select %s as catalog, count(*), sum(xmin::text::bigint) from %I where %s', c.oid, c.name,
                             coalesce(case c.name when 'pg_depend' then $s$deptype in ('e', 'x')$s$
                                                  when 'pg_namespace' then format('oid <> all(%L)', schemas)
                                                  else counts end, 'true')), ' union all ')
      from pgbaton_upgrade.compared c left join lasting on fktable = c.oid);
begin
  execute format('select string_agg(concat(count, '' '', sum), '','' order by catalog) from (%s) s', sums) into sums;
  if current_database() <> 'postgres' then
    return sums;
  end if;
  return concat_ws(' ', sums, array(select transaction from pg_prepared_xacts), array(select roname from pg_replication_origin),
                   array(select slot_name from pg_replication_slots where slot_type = 'logical'));
end $$;
