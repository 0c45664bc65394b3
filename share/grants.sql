-- Grants pgbaton's roles the privileges that they need, and no others. Run this script once, as a superuser,
-- in the database "postgres" on the primary. The grants replicate to the standbys, and it is safe to run the
-- script again. Replace ${control}, ${monitor} and ${replication} with the roles of the cluster file, which
-- must already exist:
--   create role ${control} login replication password '...';
--   create role ${monitor} login password '...';
--   create role ${replication} login replication password '...';

alter role ${control} replication;
alter role ${replication} replication;

-- Server-wide and per-database settings (event triggers, statement logging, timeouts) would interfere with
-- pgbaton's sessions or fill the server log. Settings of the role take precedence over them. Settings that this
-- PostgreSQL version does not have are skipped.
do $$
declare
  who text;
  what record;
begin
  foreach who in array array['${control}', '${monitor}', '${replication}'] loop
    for what in
      select name, value from (values ('event_triggers', 'off'), ('log_statement', 'none'), ('log_duration', 'off'),
          ('log_min_duration_statement', '-1'), ('log_min_duration_sample', '-1'),
          ('log_transaction_sample_rate', '0'), ('log_temp_files', '-1'),
          ('default_transaction_isolation', 'read committed'), ('statement_timeout', '0'),
          ('transaction_timeout', '0'), ('lock_timeout', '0'), ('idle_session_timeout', '0'),
          ('idle_in_transaction_session_timeout', '0')) wanted (name, value)
        join pg_settings using (name)
    loop
      execute format('alter role %s set %I to %L', who, what.name, what.value);
    end loop;
  end loop;
end $$;

-- pgBackRest logs in to this database as the superuser, and its session stays open for the whole backup.
do $$
declare
  timeout text;
begin
  for timeout in
    select name from pg_settings where name in ('statement_timeout', 'transaction_timeout', 'lock_timeout',
      'idle_session_timeout', 'idle_in_transaction_session_timeout')
  loop
    execute format('alter role %s in database postgres set %I to 0', 10::regrole, timeout);
  end loop;
end $$;

-- PUBLIC has CONNECT by default, but an administrator may revoke that.
grant connect on database postgres to ${control};
grant connect on database postgres to ${monitor};
grant connect on database postgres to ${replication};

grant alter system on parameter primary_conninfo, restore_command, synchronous_standby_names,
  primary_slot_name, default_transaction_read_only to ${control};
grant alter system on parameter pgbaton.promised, pgbaton.restore_command to ${control};
grant execute on function pg_promote(boolean, integer), pg_reload_conf(), pg_wal_replay_pause(),
  pg_wal_replay_resume(), pg_show_all_file_settings() to ${control};
grant select on pg_file_settings to ${control};
grant pg_read_all_settings, pg_read_all_stats, pg_signal_backend to ${control};

-- To log in when clients have taken all other connections. PostgreSQL 15 reserves connections only for superusers.
do $$ begin
  if current_setting('server_version_num')::int >= 160000 then
    grant pg_use_reserved_connections to ${control};
  end if;
end $$;

-- To keep the standbys' short timeout away from the logical subscriptions of the primary.
grant alter system on parameter wal_receiver_timeout to ${control};

-- To run CHECKPOINT before a switchover, so that the old primary rejoins quickly.
grant pg_checkpoint to ${control};

-- For pgbaton cluster remove, which lets the nodes start without etcd.
grant alter system on parameter pgbaton.removed to ${control};

-- To let the nodes start while etcd is down.
grant alter system on parameter pgbaton.topology, pgbaton.start_override to ${control};

-- To make the consumers of logical failover slots wait for the standbys. PostgreSQL 15 and 16 have no such slots.
do $$ begin
  if current_setting('server_version_num')::int >= 170000 then
    grant alter system on parameter synchronized_standby_slots to ${control};
  end if;
end $$;

-- The parameters that spec.parameters may set. None runs a program, loads code, names a file, or affects
-- durability or failure detection. To allow another one: grant alter system on parameter NAME to ${control};
do $$
declare
  allowed text;
begin
  for allowed in
    select 'pgbaton.parameters' union all
    select name from pg_settings where name = any (string_to_array(regexp_replace('
      max_connections max_worker_processes max_wal_senders max_prepared_transactions max_locks_per_transaction
      max_replication_slots max_pred_locks_per_transaction max_files_per_process max_logical_replication_workers
      max_sync_workers_per_subscription max_parallel_workers max_parallel_workers_per_gather
      max_parallel_maintenance_workers shared_buffers huge_pages work_mem maintenance_work_mem hash_mem_multiplier
      logical_decoding_work_mem temp_buffers temp_file_limit effective_cache_size effective_io_concurrency
      maintenance_io_concurrency seq_page_cost random_page_cost cpu_tuple_cost cpu_index_tuple_cost cpu_operator_cost
      parallel_setup_cost parallel_tuple_cost default_statistics_target from_collapse_limit join_collapse_limit
      plan_cache_mode jit jit_above_cost jit_inline_above_cost jit_optimize_above_cost enable_partitionwise_join
      enable_partitionwise_aggregate wal_buffers wal_compression wal_keep_size min_wal_size max_wal_size
      max_slot_wal_keep_size checkpoint_timeout checkpoint_completion_target checkpoint_warning archive_timeout
      bgwriter_delay bgwriter_lru_maxpages bgwriter_lru_multiplier hot_standby_feedback max_standby_streaming_delay
      max_standby_archive_delay autovacuum_max_workers autovacuum_naptime autovacuum_work_mem
      autovacuum_vacuum_threshold autovacuum_vacuum_scale_factor autovacuum_vacuum_insert_threshold
      autovacuum_vacuum_insert_scale_factor autovacuum_analyze_threshold autovacuum_analyze_scale_factor
      autovacuum_vacuum_cost_delay autovacuum_vacuum_cost_limit autovacuum_freeze_max_age vacuum_cost_delay
      vacuum_cost_limit statement_timeout lock_timeout deadlock_timeout idle_session_timeout
      idle_in_transaction_session_timeout default_toast_compression TimeZone log_timezone log_line_prefix
      log_min_duration_statement log_min_duration_sample log_statement_sample_rate log_statement
      log_autovacuum_min_duration log_checkpoints log_connections log_disconnections log_lock_waits log_temp_files
      log_recovery_conflict_waits track_io_timing track_wal_io_timing track_functions track_activity_query_size
      compute_query_id sync_replication_slots', '\s+', ' ', 'g'), ' '))
  loop
    execute format('grant alter system on parameter %s to %s', allowed, '${control}');
  end loop;
end $$;

-- To check that the next primary would accept connections from the standbys.
grant execute on function pg_hba_file_rules() to ${control};
grant select on pg_hba_file_rules to ${control};

-- To compare each standby's pg_ident.conf with the primary's.
grant execute on function pg_ident_file_mappings() to ${control};
grant select on pg_ident_file_mappings to ${control};

-- To check how much WAL a node retains, before its disk fills up.
grant execute on function pg_ls_waldir() to ${control};

-- pg_rewind calls these functions on the new primary when an old primary rejoins (pgbaton node prepare). The
-- role can take a base backup, so it can already read all these files.
grant execute on function pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean),
  pg_read_binary_file(text), pg_read_binary_file(text, bigint, bigint, boolean) to ${replication};

-- On PostgreSQL 15, pg_rewind does not see the new primary's timeline until that server has completed a checkpoint.
do $$ begin
  if current_setting('server_version_num')::int < 160000 then
    grant pg_checkpoint to ${replication};
  end if;
end $$;

create schema if not exists pgbaton authorization ${control};
-- grants-patroni.sql may have created the schema with another owner.
do $$ begin
  if not has_schema_privilege(to_regrole('${control}'), 'pgbaton', 'create') then
    alter schema pgbaton owner to ${control};
  end if;
end $$;
create table if not exists pgbaton.epoch (
  epoch bigint primary key,
  node text not null,
  lsn pg_lsn not null
);
alter table pgbaton.epoch owner to ${control};
create table if not exists pgbaton.heartbeat (
  vantage text primary key,
  at timestamptz not null,
  epoch bigint not null
);
alter table pgbaton.heartbeat owner to ${control};

-- Terminates all client sessions on a fenced node, including those of superusers. They are never just
-- canceled, because a commit whose wait for a synchronous standby is canceled reports success.
create or replace function pgbaton.terminate_clients() returns bigint
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    select count(pg_terminate_backend(pid)) from pg_stat_activity
     where backend_type = 'client backend' and pid <> pg_backend_pid()
       and application_name not like 'pgbaton-control%'
  $$;
revoke all on function pgbaton.terminate_clients() from public;
grant execute on function pgbaton.terminate_clients() to ${control};

-- Terminates the logical WAL senders before a restart, including those of superusers. A consumer that does not
-- confirm all WAL would keep the server from shutting down.
create or replace function pgbaton.terminate_consumers() returns bigint
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    select count(pg_terminate_backend(pid)) from pg_stat_activity where backend_type = 'walsender' and datid is not null
  $$;
revoke all on function pgbaton.terminate_consumers() from public;
grant execute on function pgbaton.terminate_consumers() to ${control};

-- The replication role's password file and certificates exist only on the database hosts, so only a server can
-- test them. It does that with the contrib module dblink. Without dblink these logins are reported as untested.
do $$
begin
  if exists (select from pg_available_extensions where name = 'dblink' and installed_version is null) then
    create schema if not exists pgbaton_dblink;
    create extension dblink schema pgbaton_dblink;
  end if;
end $$;

-- Logs in at another node as a replication role, and disconnects. Returns libpq's error, or null on success.
-- No statement is sent. The connection string cannot choose another role: libpq uses the last value of a
-- keyword, and an unfinished one at its end consumes only connect_timeout. Without client_encoding, dblink
-- would send SET, which a WAL sender logs as an error.
create or replace function pgbaton.test_replication_login(role_name name, conninfo text) returns text
  language plpgsql security definer set search_path = pg_catalog, pg_temp
  as $$
  declare
    dblink regnamespace := (select extnamespace from pg_extension where extname = 'dblink');
    failure text;
  begin
    if dblink is null then
      raise 'the contrib extension dblink is not installed in database postgres';
    end if;
    if not exists (select from pg_roles where rolname = role_name and rolname !~ '[\s''\\]'
                      and (oid = to_regrole('${replication}') or rolreplication and not rolsuper)) then
      raise '% is not a replication role', role_name;
    end if;
    execute format('select %s.dblink_connect($1, $2)', dblink)
      using 'pgbaton'::text, format('application_name=pgbaton-look client_encoding=%s %s connect_timeout=2 user=%s',
                                    getdatabaseencoding(), conninfo, role_name);
    execute format('select %s.dblink_disconnect($1)', dblink) using 'pgbaton'::text;
    return null;
  exception when sqlclient_unable_to_establish_sqlconnection then
    get stacked diagnostics failure = pg_exception_detail;
    return failure;
  end $$;
revoke all on function pgbaton.test_replication_login(name, text) from public;
grant execute on function pgbaton.test_replication_login(name, text) to ${control};

-- Logs in at another node in the same way, and returns that server's start time and address, or null if the login
-- fails. pgbaton uses it to find a hostaddr for primary_conninfo, so that a failover needs no DNS answer.
create or replace function pgbaton.locate_server(role_name name, conninfo text) returns text
  language plpgsql security definer set search_path = pg_catalog, pg_temp
  as $$
  declare
    dblink regnamespace := (select extnamespace from pg_extension where extname = 'dblink');
    server text;
  begin
    if dblink is null then
      raise 'the contrib extension dblink is not installed in database postgres';
    end if;
    if not exists (select from pg_roles where rolname = role_name and rolname !~ '[\s''\\]'
                      and (oid = to_regrole('${replication}') or rolreplication and not rolsuper)) then
      raise '% is not a replication role', role_name;
    end if;
    execute format('select server from %s.dblink($1, $2) as remote(server text)', dblink) into server
      using format('application_name=pgbaton-look %s connect_timeout=2 dbname=postgres user=%s', conninfo, role_name),
            'select concat((extract(epoch from pg_postmaster_start_time()) * 1000000)::bigint, '' '', host(inet_server_addr()))';
    return server;
  exception when sqlclient_unable_to_establish_sqlconnection then
    return null;
  end $$;
revoke all on function pgbaton.locate_server(name, text) from public;
grant execute on function pgbaton.locate_server(name, text) to ${control};

-- The file names in the server's library directories, to find an extension's library that a standby lacks.
create or replace function pgbaton.library_files() returns setof text
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    select pg_ls_dir(replace(directory, '$libdir', setting), true, false)
      from pg_config, unnest(string_to_array('$libdir:' || current_setting('dynamic_library_path'), ':')) directory
     where name = 'PKGLIBDIR' and directory <> ''
  $$;
revoke all on function pgbaton.library_files() from public;
grant execute on function pgbaton.library_files() to ${control};

-- Lists the files that the configuration names and without which the server would not start, for pgbaton restart.
-- It takes no path as an argument, and returns nothing of a file's content.
create or replace function pgbaton.unusable_files() returns setof text
  language plpgsql security definer set search_path = pg_catalog, pg_temp
  as $$
  declare
    libdir text := (select setting from pg_config where name = 'PKGLIBDIR');
    conf jsonb := (
      with files as materialized (select lower(name) as name, setting, seqno from pg_file_settings)
      select jsonb_object_agg(s.name, case when s.source = 'command line' then s.setting else coalesce(
               (select f.setting from files f where f.name = s.name order by seqno desc limit 1),
               case s.source when 'configuration file' then s.boot_val else s.setting end, '') end)
        from pg_settings s
       where s.name ~ '^(ssl.*|(shared|session)_preload_libraries|dynamic_library_path|unix_socket_directories|hba_file)$');
    item record;
    content text;
  begin
    for item in
      select key, btrim(path, E' \t"') as path
        from jsonb_each_text(conf),
             unnest(case when key ~ '_file$' then array[value] else string_to_array(value, ',') end) path
       where key ~ '_(libraries|directories|file)$' and btrim(path, E' \t"') !~ '^(@|$)'
         and (key !~ '^ssl' or conf ->> 'ssl' ~* '^(on|t|y|1)')
    loop
      begin
        if item.key ~ '_libraries$' then
          if not exists (
              select from unnest(case when item.path ~ '/' then array['']
                                      else string_to_array(replace(conf ->> 'dynamic_library_path', ':', '/:') || '/', ':')
                                 end) directory, unnest(array['', '.so']) suffix
               where not (pg_stat_file(replace(directory || item.path, '$libdir', libdir) || suffix, true)).isdir) then
            return next format('%s: library %s is not installed', item.key, item.path);
          end if;
        elsif item.key !~ '^ssl' then
          perform pg_stat_file(item.path);
        else
          content := encode(pg_read_binary_file(item.path), 'escape');
          if content !~ ('-----END [A-Z0-9 ]*' || case item.key when 'ssl_key_file' then 'PRIVATE KEY'
                           when 'ssl_cert_file' then 'CERTIFICATE' else '' end || '-----') then
            return next format('%s: %s is not a complete PEM file of that kind', item.key, item.path);
          elsif item.key = 'ssl_key_file' and content ~ '(BEGIN |Proc-Type: 4,)ENCRYPTED'
                and conf ->> 'ssl_passphrase_command' = '' then
            return next format('%s: %s is encrypted, and ssl_passphrase_command is not set', item.key, item.path);
          end if;
        end if;
      exception when others then
        return next format('%s: %s', item.key, sqlerrm);
      end;
    end loop;
  end $$;
revoke all on function pgbaton.unusable_files() from public;
grant execute on function pgbaton.unusable_files() to ${control};

-- The monitor role is read-only, except for its heartbeat.
grant usage on schema pgbaton to ${monitor};
grant select on pgbaton.epoch to ${monitor};
grant select, insert, update on pgbaton.heartbeat to ${monitor};
grant pg_read_all_settings, pg_read_all_stats to ${monitor};
grant execute on function pg_show_all_file_settings() to ${monitor};
grant select on pg_file_settings to ${monitor};
