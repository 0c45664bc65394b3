-- Grants for a cluster that Patroni manages: the health-monitors may read the server's state and write their
-- heartbeat. Run this script once, as a superuser, in the database "postgres" on the leader. The grants
-- replicate to the standbys, and it is safe to run the script again. Replace ${monitor} with the monitor role
-- of the cluster file, which must already exist:
--   create role ${monitor} login password '...';

create schema if not exists pgbaton;
create table if not exists pgbaton.epoch (
  epoch bigint primary key,
  node text not null,
  lsn pg_lsn not null
);
create table if not exists pgbaton.heartbeat (
  vantage text primary key,
  at timestamptz not null,
  epoch bigint not null
);

-- Server-wide and per-database settings (event triggers, statement logging, timeouts) would interfere with
-- the monitors' sessions or fill the server log. Settings of the role take precedence over them. Settings
-- that this PostgreSQL version does not have are skipped.
do $$
declare
  what record;
begin
  for what in
    select name, value from (values ('event_triggers', 'off'), ('log_statement', 'none'), ('log_duration', 'off'),
      ('log_min_duration_statement', '-1'), ('log_min_duration_sample', '-1'),
      ('log_transaction_sample_rate', '0'), ('log_temp_files', '-1'),
      ('default_transaction_isolation', 'read committed'), ('statement_timeout', '0'),
      ('transaction_timeout', '0'), ('lock_timeout', '0'), ('idle_session_timeout', '0'),
      ('idle_in_transaction_session_timeout', '0')) wanted (name, value)
    join pg_settings using (name)
  loop
    execute format('alter role ${monitor} set %I to %L', what.name, what.value);
  end loop;
end $$;

-- PUBLIC has CONNECT by default, but an administrator may revoke that.
grant connect on database postgres to ${monitor};
grant usage on schema pgbaton to ${monitor};
grant select on pgbaton.epoch to ${monitor};
grant select, insert, update on pgbaton.heartbeat to ${monitor};
grant pg_read_all_settings, pg_read_all_stats to ${monitor};
grant execute on function pg_show_all_file_settings() to ${monitor};
grant select on pg_file_settings to ${monitor};
