-- Functions for the inactive side, which applies the active side's changes and must not be written to by other sessions.

-- Returns an apply worker's latest error from the server log. Only the first line is returned, because the others can contain
-- row data. Returns null if the log cannot be read or has no such error.
create or replace function pgbaton_upgrade.complaint(subscription oid, out words text, out until pg_lsn)
  language plpgsql set search_path = pg_catalog, pg_temp
  as $$
declare
  -- Without logging_collector, the log is the target of the server's stderr. A pipe has no size, and is skipped.
  file constant text := coalesce(pg_current_logfile('stderr'), '/proc/self/fd/2');
  size constant bigint := (pg_stat_file(file, true)).size;
  line constant text := '^(.*?)[^\s:]+:  (.*)$';
  lines text[];
  last int;
  first int;
begin
  if coalesce(size, 0) = 0 or current_setting('log_destination') !~ 'stderr' then
    return;
  end if;
  -- A line that begins with a tab continues the previous line.
  lines := regexp_split_to_array(regexp_replace(
    convert_from(pg_read_binary_file(file, greatest(size - 100000, 0), 100000, true), 'LATIN1'), '\n\t+', ' ', 'g'), '\n');
  for i in reverse cardinality(lines)..1 loop
    if lines[i] ~ format('\mpg_%s\M', subscription)
       or (regexp_match(lines[i], line))[2] ~ '\mpgbaton_(upgrade|back)\M.*: ' then
      last := i;
      exit;
    end if;
  end loop;
  first := last;
  while first > 1 and (regexp_match(lines[first - 1], line))[1] = (regexp_match(lines[last], line))[1]
        and lines[first - 1] !~ '\mpgbaton_(upgrade|back)\M' loop
    first := first - 1;
  end loop;
  words := convert_from(convert_to((regexp_match(lines[first], line))[2], 'LATIN1'), 'UTF8')
           || coalesce(' (' || (regexp_match(lines[last], '"[A-Z]+"[^"]*"([^"]+)"'))[1] || ')', '');
  until := (regexp_match(lines[last], '([0-9A-F]+/[0-9A-F]+)\D*$'))[1];
exception
  -- The log is only a diagnostic aid, so ignore any failure to read it.
  when others then
    words := null;
end $$;

-- Returns, for each database, whether changes are being applied, and the latest error. An error still applies if its LSN is
-- beyond the confirmed position. If the log shows nothing, a worker that has failed and keeps restarting counts as an error.
create or replace function pgbaton_upgrade.following()
  returns table (database text, runs boolean, words text, until pg_lsn)
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    select datname, w.since is not null and not (c.words is null and f.fails),
           coalesce(c.words, case when f.fails then 'its apply worker keeps failing; the reason is in the server log, which pgbaton cannot read' end),
           c.until
      from pg_subscription s join pg_database d on d.oid = subdbid
      join pg_stat_subscription_stats e on e.subid = s.oid, pgbaton_upgrade.complaint(s.oid) c,
           lateral (select min(backend_start) from pg_stat_subscription join pg_stat_activity using (pid)
                     where subid = s.oid) w (since),
           lateral (select apply_error_count > 1 and (w.since < now() - interval '2 s') is not true) f (fails)
     where s.subname ~ '^pgbaton_(upgrade|back)$'
     order by datname
  $$;

-- The tables that other sessions have written to on this side, and whether their rows must be compared again as a result.
create table if not exists pgbaton_upgrade.written (
  name text primary key, rows bigint not null, last timestamptz not null, doubtful boolean not null default true);

-- Returns the tables affected by the given pgoutput messages, which are local changes rather than replicated ones. Each message
-- begins with the operation (insert, update, delete or truncate) and the table's OID.
create or replace function pgbaton_upgrade.touched(changes bytea[]) returns table (name text, rows bigint)
  language sql stable set search_path = pg_catalog, pg_temp
  as $$
    select ('x' || encode(substr(change, first + 4 * g, 4), 'hex'))::bit(32)::bigint::oid::regclass::text, count(*)
      from unnest(changes) change,
           -- A truncate message contains the number of tables that it lists.
           lateral (select case get_byte(change, 0) when 84 then 7 else 2 end,
                           case get_byte(change, 0) when 84 then get_byte(change, 3) * 256 + get_byte(change, 4) else 1 end)
             t (first, tables),
           generate_series(0, tables - 1) g
     where get_byte(change, 0) in (73, 85, 68, 84) group by 1
  $$;

create or replace function pgbaton_upgrade.read_only() returns event_trigger
  language plpgsql security definer
  as $$
begin
  if pgbaton_upgrade.follows() then
    perform pg_catalog.set_config('default_transaction_read_only', 'on', false);
  end if;
end $$;

-- Terminates sessions on the inactive side whose commits wait for standbys. The standbys do not matter here, and such a commit
-- would block the creation of new slots.
create or replace function pgbaton_upgrade.release() returns void
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    select pg_terminate_backend(pid) from pg_stat_activity
     where pgbaton_upgrade.follows() and wait_event = 'SyncRep' and application_name !~ '^pgbaton'
  $$;

-- Makes or keeps this side inactive. From version 17 on, every new session is read-only, even if a role or database setting
-- says otherwise. Row security policies are not forced on table owners, as whom changes are applied. Writes by other sessions
-- since the slot was created are recorded.
create or replace function pgbaton_upgrade.follow(slot name, publication name) returns void
  language plpgsql security definer set search_path = pg_catalog, pg_temp
  as $$
declare
  policed regclass;
begin
  if not pgbaton_upgrade.follows() then
    raise 'this side is active, so it cannot be set up as the inactive side';
  end if;
  if current_setting('server_version_num')::int >= 170000
     and not exists (select from pg_event_trigger where evtname = 'pgbaton_upgrade') then
    create event trigger pgbaton_upgrade on login execute function pgbaton_upgrade.read_only();
    alter event trigger pgbaton_upgrade enable always;
  end if;
  for policed in select oid from pg_class where relforcerowsecurity loop
    insert into pgbaton_upgrade.forced values (policed) on conflict do nothing;
    execute format('alter table %s no force row level security', policed);
  end loop;
  insert into pgbaton_upgrade.written
    select t.name, t.rows, now() from pgbaton_upgrade.touched(array(
      select data from pg_logical_slot_get_binary_changes(slot, null, 100000, 'proto_version', '1', 'publication_names',
                                                          publication, 'origin', 'none'))) t
    on conflict (name) do update set rows = written.rows + excluded.rows, last = excluded.last, doubtful = true;
end $$;

-- Undoes follow(), because this side is about to become active. From now on the slot retains the changes for the other side.
create or replace function pgbaton_upgrade.lead(slot name, publication name) returns void
  language plpgsql security definer set search_path = pg_catalog, pg_temp
  as $$
declare
  policed regclass;
  name text;
begin
  drop event trigger if exists pgbaton_upgrade;
  delete from pgbaton_upgrade.written;
  for policed in delete from pgbaton_upgrade.forced returning relation loop
    execute format('alter table %s force row level security', policed);
  end loop;
  for name in select t.name from pgbaton_upgrade.touched(array(
      select data from pg_logical_slot_peek_binary_changes(slot, null, 100000, 'proto_version', '1', 'publication_names',
                                                           publication, 'origin', 'none'))) t loop
    raise 'another session is writing to table % on the inactive side', name;
  end loop;
end $$;

create or replace function pgbaton_upgrade.strangers() returns table (name text, doubtful boolean)
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$ select name, doubtful from pgbaton_upgrade.written $$;

-- Records which written tables the active side has scheduled for comparison, and forgets those whose rows turned out to be
-- equal.
create or replace function pgbaton_upgrade.told(doubted text[], forgiven text[]) returns void
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    update pgbaton_upgrade.written set doubtful = false where name = any(doubted);
    delete from pgbaton_upgrade.written where name = any(forgiven);
  $$;

-- Returns a hash of each role's password secret. Each side salts a new password differently, and a pool that has one side's
-- secret cannot log in to the other.
create or replace function pgbaton_upgrade.passwords() returns table (name text, sum text)
  language sql stable security definer set search_path = pg_catalog, pg_temp
  as $$ select 'password of role ' || quote_ident(rolname), pgbaton_upgrade.hash(coalesce(rolpassword, '')) from pg_authid $$;
