-- Lets PgBouncer look up its clients' passwords, and lets pool-rules read pg_hba.conf. Run this as a superuser in database
-- postgres, after replacing ${auth}, ${control} and ${replication} with the names of the roles. See docs/install/pools.md.
-- The schema is not pgbaton's own, because the pools still need it after pgbaton has been removed.
create schema if not exists pgbaton_auth;
grant connect on database postgres to ${auth};
grant usage on schema pgbaton_auth to ${auth};

-- Returns no row instead of a null password, for which PgBouncer before 1.26.2 accepts the password "md5".
create or replace function pgbaton_auth.login(who text, out name text, out secret text) returns setof record
  language sql stable security definer set search_path = pg_catalog, pg_temp
  as $$
    select rolname, rolpassword from pg_authid
     where rolname = who::name and rolcanlogin and not rolsuper and rolpassword is not null
       and coalesce(rolvaliduntil > now(), true) and rolname not in ('${control}', '${replication}')
       and rolname !~ '["[:cntrl:]]'
  $$;

-- Translates the database or user field of a rule. Regular expressions and groups become the names that they match now.
-- Returns null if nothing matches. Names with quotes or control characters cannot log in through the pool.
create or replace function pgbaton_auth.names(entries text[], of_roles boolean) returns text
  language sql stable set search_path = pg_catalog, pg_temp
  as $$
    select string_agg(distinct translated, ',')
      from unnest(entries) entry, lateral (
        select entry where entry = 'all' or not of_roles and entry in ('sameuser', 'replication')
        union all
        select '"' || name || '"' from (
          select entry where entry <> 'all' and entry !~ case when of_roles then '^[/+]' else '^/|^(same(user|role|group)|replication)$' end
          union all
          select datname from pg_database where case when not of_roles and entry like '/%' then datname ~ substr(entry, 2) end
          union all
          select rolname from pg_roles where of_roles and rolcanlogin and not rolsuper and case left(entry, 1)
            when '/' then rolname ~ substr(entry, 2)
            when '+' then pg_has_role(oid, to_regrole(quote_ident(substr(entry, 2))), 'member') end
        ) plain (name) where name !~ '["[:cntrl:]]'
      ) found (translated)
  $$;

-- Translates the rules of pg_hba.conf for TCP connections, in their order. A rule that PgBouncer cannot express has a problem.
-- It then admits no client, and if it rejects clients, it does so for every database or address.
-- interfaces are the addresses, with their prefix lengths, that samehost and samenet refer to.
create or replace function pgbaton_auth.rules(interfaces inet[])
  returns table (type text, databases text, users text, address text, method text, problem text)
  language plpgsql stable security definer set search_path = pg_catalog, pg_temp
  as $$
declare
  rule record;
  addresses text[];
begin
  for rule in select * from pg_hba_file_rules loop
    if rule.type is null then
      raise 'pg_hba.conf has an error in line %: %', rule.line_number, rule.error;
    end if;
    continue when rule.type in ('local', 'hostgssenc');
    type := replace(rule.type, 'hostnogssenc', 'host');
    -- PgBouncer needs a password to log in to the server, and can check nothing else.
    method := case when rule.options::text ~ 'clientcert' then 'reject'
                   when rule.auth_method = 'scram-sha-256' then rule.auth_method
                   when rule.auth_method in ('md5', 'password', 'trust') then 'md5'
                   else 'reject' end;
    databases := pgbaton_auth.names(rule.database, false);
    users := pgbaton_auth.names(rule.user_name, true);
    problem := null;
    if rule.netmask is not null then
      addresses := array(
        select network(set_masklen(rule.address::inet, bits))::text from generate_series(0, masklen(rule.netmask::inet)) bits
         where netmask(set_masklen(rule.address::inet, bits)) = rule.netmask::inet);
    elsif rule.address in ('samehost', 'samenet') then
      addresses := array(
        select distinct (case rule.address when 'samenet' then network(own) else host(own)::cidr end)::text
          from unnest(interfaces || '{127.0.0.1/8, ::1}') own order by 1);
    else
      addresses := array(select rule.address where rule.address ~ '^\w[\w.-]*$');
    end if;
    if addresses = '{}' then
      problem := concat_ws(' ', 'the address', rule.address, rule.netmask);
      addresses := case method when 'reject' then '{all}'::text[] else '{}' end;
    end if;
    if rule.database && '{samerole, samegroup}' then
      problem := 'samerole';
      databases := case method when 'reject' then 'all' else databases end;
    end if;
    if problem is not null then
      problem := format('PgBouncer cannot express %s, in the pg_hba.conf rule in line %s; use names and address ranges', problem, rule.line_number);
      return next;
      problem := null;
    end if;
    continue when databases is null or users is null;
    foreach address in array addresses loop
      return next;
    end loop;
  end loop;
end $$;

revoke all on all functions in schema pgbaton_auth from public;
grant execute on function pgbaton_auth.login(text), pgbaton_auth.rules(inet[]) to ${auth};
