-- Functions with which one side publishes its tables, subscribes to the other side's, and copies what replication omits.

-- A single row whose arrival proves that all earlier commits have been replicated.
create table if not exists pgbaton_upgrade.marker (id int primary key, at bigint not null);
alter table pgbaton_upgrade.marker owner to ${control};

-- The settings needed by the servers that pg_upgrade starts on a copy. A table is part of the copy; the cluster's configuration
-- files may not be.
create table if not exists pgbaton_upgrade.needed (configuration text);

create or replace function pgbaton_upgrade.needs() returns text
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    select string_agg(format('%s = ''%s''', name, replace(replace(value, '\', '\\'), '''', '''''')), e'\n')
      from pg_settings,
           -- Version 19 needs twice the value for the same number of locks.
           lateral (select case name when 'max_locks_per_transaction' then (setting::int * 2)::text else setting end) v (value)
     where name in ('shared_preload_libraries', 'max_locks_per_transaction')
        or name like '%.%' and name not like 'pgbaton.%' and source = 'configuration file'
  $$;

-- The tables to publish: all application tables and two of pgbaton's own. An extension's tables are included only if they have
-- a primary key.
create or replace view pgbaton_upgrade.published as
  select c.oid as table, format('%I.%I', n.nspname, c.relname) as name
    from pg_class c join pg_namespace n on n.oid = c.relnamespace
   where c.relkind in ('r', 'p') and not c.relispartition and c.relpersistence = 'p'
     and (n.nspname !~ '^(pg_|(information_schema|pgbaton(_upgrade|_template)?)$)'
          or n.nspname = 'pgbaton_upgrade' and c.relname in ('marker', 'pieces'))
     and (not exists (select from pg_depend d
                       where d.classid = 'pg_class'::regclass and d.objid = c.oid and d.deptype = 'e')
          or exists (select from pg_index where indrelid = c.oid and indisprimary and indimmediate));

create or replace function pgbaton_upgrade.publish(name text) returns void
  language plpgsql security definer set search_path = pg_catalog, pg_temp
  as $$
declare
  tables text;
begin
  if name !~ '^pgbaton_(upgrade|back)$' then
    raise '% is not a publication name that pgbaton uses', name;
  end if;
  delete from pgbaton_upgrade.needed;
  insert into pgbaton_upgrade.needed select pgbaton_upgrade.needs();
  select string_agg(p.name, ', ') into tables from pgbaton_upgrade.published p;
  execute format('drop publication if exists %I', name);
  execute format('create publication %I for table %s', name, tables);
end $$;

create or replace function pgbaton_upgrade.unpublish(name text) returns void
  language plpgsql security definer set search_path = pg_catalog, pg_temp
  as $$
begin
  if name ~ '^pgbaton_(upgrade|back)$' then
    execute format('drop publication if exists %I', name);
  end if;
end $$;

-- Subscribes to the other side, starting at the given LSN. Changes that originated on this side are not sent back.
create or replace function pgbaton_upgrade.subscribe(name text, connection text, slot text, since pg_lsn) returns void
  language plpgsql security definer set search_path = pg_catalog, pg_temp
  as $$
begin
  if name !~ '^pgbaton_(upgrade|back)$' then
    raise '% is not a subscription name that pgbaton uses', name;
  end if;
  perform pgbaton_upgrade.unsubscribe(name);
  execute format('create subscription %1$I connection %2$L publication %1$I with (slot_name = %3$L, create_slot = false,'
    ' copy_data = false, enabled = false, origin = none)', name, connection, slot);
  perform pg_replication_origin_advance('pg_' || oid, since) from pg_subscription
    where subname = name and subdbid = (select oid from pg_database where datname = current_database());
  execute format('alter subscription %I enable', name);
end $$;

create or replace function pgbaton_upgrade.unsubscribe(name text) returns void
  language plpgsql security definer set search_path = pg_catalog, pg_temp
  as $$
begin
  if name ~ '^pgbaton_(upgrade|back)$' and exists (select from pg_subscription
       where subname = name and subdbid = (select oid from pg_database where datname = current_database())) then
    execute format('alter subscription %I disable', name);
    execute format('alter subscription %I set (slot_name = none)', name);
    execute format('drop subscription %I', name);
  end if;
end $$;

-- Returns whether this is the inactive side, that is, whether its configuration files make it read-only for clients.
create or replace function pgbaton_upgrade.follows() returns boolean
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    select coalesce((select setting = 'on' from pg_file_settings
                      where name = 'default_transaction_read_only' and applied), false)
  $$;

-- Returns the state of all sequences, which publications do not include. A sequence that was restarted and not used since
-- reports its next value.
create or replace function pgbaton_upgrade.numbers(out names text[], out positions bigint[], out used boolean[])
  language plpgsql security definer set search_path = pg_catalog, pg_temp
  as $$
declare
  sequence regclass;
  position bigint;
begin
  names := '{}'; positions := '{}'; used := '{}';
  for sequence in select oid from pg_class where relkind = 'S' and relpersistence <> 't' loop
    position := pg_sequence_last_value(sequence);
    used := used || (position is not null);
    if position is null then
      execute 'select last_value from ' || sequence into position;
    end if;
    names := names || sequence::text;
    positions := positions || position;
  end loop;
end $$;

-- Sets the sequences, but only on the inactive side. A late call on the active side could hand out values twice.
create or replace function pgbaton_upgrade.set_sequences(names text[], positions bigint[], used boolean[]) returns bigint
  language plpgsql security definer set search_path = pg_catalog, pg_temp
  as $$
begin
  if not pgbaton_upgrade.follows() then
    raise 'this side is active, so its sequences must not be overwritten';
  end if;
  return (select count(setval(to_regclass(name), position, was_used))
            from unnest(names, positions, used) s (name, position, was_used)
           where to_regclass(name) is not null
             and (not was_used or pg_sequence_last_value(to_regclass(name)) is distinct from position));
end $$;

-- Returns the ICU or C library version of each collation that an index uses, and the provider that full text search uses for
-- letters. From version 18 on, that is the provider of the database's collation.
create or replace function pgbaton_upgrade.collations(out versions jsonb)
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    select jsonb_build_object('letters', (select case when current_setting('server_version_num')::int < 180000
                                                      then 'c' else datlocprovider end
                                            from pg_database where datname = current_database()))
           || jsonb_object_agg(c.oid::regcollation::text,
                            coalesce(case when c.collprovider = 'd'
                                          then (select pg_database_collation_actual_version(oid) from pg_database
                                                 where datname = current_database())
                                          else pg_collation_actual_version(c.oid) end, ''))
      from pg_collation c
     where c.oid in (select unnest(indcollation) from pg_index where indexrelid >= 16384)
  $$;

create or replace function pgbaton_upgrade.indexes_sorted_otherwise(than jsonb) returns table (name text)
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    select i.indexrelid::regclass::text
      from pg_index i join pg_class c on c.oid = i.indexrelid and c.relkind = 'i', pgbaton_upgrade.collations() here
     where i.indexrelid >= 16384
       and (exists (select from unnest(i.indcollation) s (oid)
                     where s.oid <> 0
                       and here.versions -> s.oid::regcollation::text <> than -> s.oid::regcollation::text)
            or here.versions -> 'letters' <> than -> 'letters'
               and exists (select from pg_opclass o
                            where o.oid = any (i.indclass) and (opcintype = 'tsvector'::regtype or opcname ~ '_trgm_ops$')))
  $$;

create or replace function pgbaton_upgrade.reindex(index text) returns void
  language plpgsql security definer set search_path = pg_catalog, pg_temp
  as $$ begin execute format('reindex index %s', index::regclass); end $$;

-- Analyzes the tables that lack planner statistics. pg_upgrade keeps statistics only from version 18 on, and never keeps
-- extended statistics.
create or replace function pgbaton_upgrade.analyze_rest() returns void
  language plpgsql security definer set search_path = pg_catalog, pg_temp
  as $$
declare
  name text;
begin
  for name in select c.oid::regclass from pg_class c
               where c.relkind in ('r', 'm', 'p') and c.relpersistence <> 't' and not c.relispartition
                 and (not exists (select from pg_statistic where starelid = c.oid)
                      or exists (select from pg_statistic_ext e where stxrelid = c.oid
                                    and not exists (select from pg_statistic_ext_data where stxoid = e.oid))) loop
    begin
      execute 'analyze ' || name;
    exception when others then
      raise log 'analyze %: %', name, sqlerrm;
    end;
  end loop;
end $$;

-- Returns the remote clients that pg_hba.conf accepts, with any method. Replication lines are omitted, because each side has
-- its own standbys.
create or replace function pgbaton_upgrade.let_in() returns table (who text)
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    select distinct concat_ws(' ', type, array_to_string(database, ','), array_to_string(user_name, ','), address, netmask)
      from pg_hba_file_rules
     where type like 'host%' and database <> '{replication}' and auth_method <> 'reject' and error is null
  $$;

-- Does on the new version what the cluster's grants.sql had to skip on the old one. It changes only roles that have that
-- script's settings, and does not override a setting that a role already has.
create or replace function pgbaton_upgrade.update_roles(variadic roles name[]) returns void
  language plpgsql security definer set search_path = pg_catalog, pg_temp
  as $$
declare
  missing record;
begin
  grant pg_use_reserved_connections to ${control};
  for missing in
    select rolname, name, value
      from pg_roles, (values ('event_triggers', 'off'), ('transaction_timeout', '0')) wanted (name, value)
      join pg_settings using (name)
     where rolname = any (roles) and rolconfig @> '{log_statement=none, log_transaction_sample_rate=0, log_temp_files=-1}'
       and name not in (select option_name from pg_options_to_table(rolconfig))
  loop
    execute format('alter role %I set %I to %L', missing.rolname, missing.name, missing.value);
  end loop;
end $$;
