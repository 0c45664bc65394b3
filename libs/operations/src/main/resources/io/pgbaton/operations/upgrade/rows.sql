-- Verifies that both sides have the same rows. Tables are compared in key ranges, called pieces, by hashes alone. The bounds of
-- the pieces are written on the active side and replicated like other rows, so that no value leaves the servers.

-- A piece ends with the row whose key is "until", which is null for a table's last piece. It is compared until it is found
-- equal, and once more when it is "due". "bytes" is the table's size when the piece was created.
create table if not exists pgbaton_upgrade.pieces (
  relation text, number int, until text[], bytes bigint not null,
  tries int not null default 0, verdict text, millis int, due boolean not null default false,
  primary key (relation, number));

-- A fingerprint of each table's structure on this side, from when its pieces were last discarded.
create table if not exists pgbaton_upgrade.shapes (name text primary key, shape text not null);

-- Returns the tables whose structure has changed since. A new column or a new type gives rows values that are not replicated,
-- and a partition misses rows while it is detached.
create or replace function pgbaton_upgrade.reshaped() returns table (name text, shape text)
  language sql stable security definer set search_path = pg_catalog, pg_temp
  as $$
    select name, now.shape from (
      select name, md5(concat(relation, key,
                              array(select xmin from pg_attribute where attrelid = relation and attnum > 0 order by attnum),
                              array(select xmin from pg_inherits where inhrelid = relation order by inhseqno))) as shape
        from pgbaton_upgrade.tables) now
      left join pgbaton_upgrade.shapes before using (name)
     where now.shape is distinct from before.shape
  $$;

-- Discards the comparison results of the given tables.
create or replace function pgbaton_upgrade.forget(relations text[]) returns void
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$ delete from pgbaton_upgrade.pieces where relation = any(relations) $$;

create or replace function pgbaton_upgrade.shaped(names text[], shapes text[]) returns void
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    insert into pgbaton_upgrade.shapes select * from unnest(names, shapes)
      on conflict (name) do update set shape = excluded.shape
  $$;

-- Returns an SQL condition for the rows up to a key, or beyond it. Matches all rows if there is no key or bound.
create or replace function pgbaton_upgrade.range(key text[], operators text, operator text, bound text[]) returns text
  language sql stable set search_path = pg_catalog, pg_temp
  as $$
    select case when bound is null or key is null then 'true' else
      format('(%s) operator(%I.%s) (%s)', array_to_string(key, ', '), operators, operator,
             (select string_agg(quote_nullable(bound[place]), ', ' order by place) from generate_subscripts(key, 1) place)) end
  $$;

-- Divides the remaining tables into pieces, creating at most "most". A table stays in one piece if it has no key, or if its key
-- uses a collation and the sides sort differently. Such a table is not compared if reading it would take minutes.
create or replace function pgbaton_upgrade.divide(most int, size int, alike boolean) returns int
  language plpgsql security definer set search_path = pg_catalog, pg_temp set lock_timeout = '1s'
  set timezone = 'UTC' set datestyle = 'ISO, YMD' set intervalstyle = 'postgres' set extra_float_digits = 3 set bytea_output = 'hex'
  as $$
declare
  t pgbaton_upgrade.tables;
  bytes bigint;
  rows int;
  texts text;
  bound text[];
  piece int;
  made int := 0;
begin
  for t in select * from pgbaton_upgrade.tables x
            where not exists (select from pgbaton_upgrade.pieces where relation = x.name and until is null) loop
    bytes := pg_table_size(t.relation);
    select string_agg(format('concat(%s)', k), ', ' order by place) into texts
      from unnest(t.key) with ordinality k (k, place) where alike or not t.collated;
    continue when bytes is null or texts is null and bytes > 1e9;
    -- Use fewer rows in each piece if the rows are large.
    select least(size, greatest(1, 1e8 * greatest(reltuples, 1) / greatest(bytes, 1))) into rows
      from pg_class where oid = t.relation;
    select number, until into piece, bound from pgbaton_upgrade.pieces where relation = t.name order by number desc limit 1;
    loop
      if made = most then
        return made;
      end if;
      if texts is null then
        bound := null;
      else
        execute format('select (select array[%s] from only %s where %s order by %s offset %s limit 1)', texts, t.name,
                       pgbaton_upgrade.range(t.key, t.operators, '>', bound), array_to_string(t.key, ', '), rows - 1)
          into bound;
      end if;
      piece := coalesce(piece, 0) + 1;
      made := made + 1;
      insert into pgbaton_upgrade.pieces values (t.name, piece, bound, bytes);
      exit when bound is null;
    end loop;
  end loop;
  return made;
end $$;

-- Returns the hash of a piece's rows, or null if this side lacks the table or its key does not accept the piece's bounds.
create or replace function pgbaton_upgrade.sum(name text, piece int) returns text
  language plpgsql stable security definer set search_path = pg_catalog, pg_temp
  as $$
begin
  return (
    select pgbaton_upgrade.sum_of(t.relation, format('%s and %s',
             pgbaton_upgrade.range(key, operators, '>',
                                   (select until from pgbaton_upgrade.pieces p where p.relation = t.name and number = piece - 1)),
             pgbaton_upgrade.range(key, operators, '<=',
                                   (select until from pgbaton_upgrade.pieces p where p.relation = t.name and number = piece))))
      from pgbaton_upgrade.tables t where t.relation = to_regclass(sum.name));
exception when data_exception then
  return null;
end $$;

-- Hashes as many pieces as fit in the given time, newest rows first, and returns each hash with its duration. Selects the
-- pieces that were not found equal yet, or with once_more those that are due, unless they have reached the maximum number of
-- tries.
create or replace function pgbaton_upgrade.doubtful(milliseconds int, most_tries int, once_more boolean)
  returns table (relation text, number int, sum text, millis int)
  language plpgsql security definer set search_path = pg_catalog, pg_temp
  as $$
declare
  began constant timestamptz := clock_timestamp();
  last timestamptz := began;
begin
  for relation, number in select p.relation, p.number from pgbaton_upgrade.pieces p
                           where case when once_more then due else verdict is distinct from 'equal' end and tries < most_tries
                           order by tries, until is not null, p.number desc, p.relation loop
    sum := pgbaton_upgrade.sum(relation, number);
    millis := 1000 * extract(epoch from clock_timestamp() - last);
    last := clock_timestamp();
    return next;
    exit when last - began > milliseconds * interval '1 ms';
  end loop;
end $$;

-- Hashes the pieces for the final comparison, after writes have stopped: those never found equal, those of tables that are not
-- replicated, and, within the given time, those that kept changing when they were due.
create or replace function pgbaton_upgrade.last(milliseconds int, but text[])
  returns table (relation text, number int, sum text)
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    select relation, number, pgbaton_upgrade.sum(relation, number) from (
      select relation, number from pgbaton_upgrade.pieces
       where verdict is distinct from 'equal' or relation in (select name from pgbaton_upgrade.tables where apart)
      union
      select relation, number
        from (select relation, number, sum(millis + 1) over (order by millis, relation, number) as millis
                from pgbaton_upgrade.pieces where due and tries > 0) restless
       where millis <= milliseconds) p
     where relation <> all(but)
  $$;

-- Records the result for each piece: equal, other (different) or moving (changed during the comparison). A piece that was equal
-- stays equal, and due, while it is moving.
create or replace function pgbaton_upgrade.found(relations text[], numbers int[], verdicts text[], took int[]) returns void
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    update pgbaton_upgrade.pieces p
       set verdict = case when due and f.verdict = 'moving' then p.verdict else f.verdict end,
           due = due and f.verdict = 'moving', millis = f.millis, tries = tries + 1
      from unnest(relations, numbers, verdicts, took) f (relation, number, verdict, millis)
     where p.relation = f.relation and p.number = f.number
  $$;

-- Schedules tables for another comparison after another session has written to them.
create or replace function pgbaton_upgrade.doubt(relations text[]) returns void
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$ update pgbaton_upgrade.pieces set verdict = null, due = false, tries = 0 where relation = any(relations) $$;

-- Schedules another comparison of the pieces that were not found equal, and of the tables that are not replicated. A table's
-- last piece receives most new rows, and is divided again. The whole table is divided again once it has doubled in size.
create or replace function pgbaton_upgrade.again() returns void
  language sql security definer set search_path = pg_catalog, pg_temp set lock_timeout = '1s'
  as $$
    with now as materialized (
      select relation, min(bytes) as first, pg_table_size(to_regclass(relation)) - 8e6 as size
        from pgbaton_upgrade.pieces group by 1)
    delete from pgbaton_upgrade.pieces p using now
     where p.relation = now.relation
       and (size is null or size > 2 * first or until is null and (size > bytes or verdict is distinct from 'equal' and tries > 0));
    update pgbaton_upgrade.pieces set verdict = null, due = false, tries = 0
     where verdict is distinct from 'equal' and tries > 0 or relation in (select name from pgbaton_upgrade.tables where apart)
  $$;

-- Schedules a recheck of all pieces that were found equal, because replication may have skipped changes unnoticed since then.
create or replace function pgbaton_upgrade.once_more() returns void
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$ update pgbaton_upgrade.pieces set due = true, tries = 0 where verdict = 'equal' $$;

-- The result for each table: whether it was found equal in its current structure, whether different rows were found, and how
-- long the remaining comparison would take (null if the table has not been compared).
create or replace view pgbaton_upgrade.proof as
  with known as (
    select relation, count(*) filter (where until is null) = 1 and bool_and(millis is not null) as seen,
           bool_and(verdict is not distinct from 'equal') as equal, bool_or(verdict = 'other') as other,
           sum(millis) filter (where verdict is distinct from 'equal') as open, sum(millis) as whole
      from pgbaton_upgrade.pieces where relation not in (select name from pgbaton_upgrade.reshaped()) group by 1
  )
  select name, apart, coalesce(seen and equal, false) as equal, coalesce(other, false) as other,
         case when seen and apart then whole when seen then open end as millis
    from pgbaton_upgrade.tables left join known on known.relation = name;

-- Returns the tables that are not known to be equal, or that may not stay equal because they are not replicated.
create or replace function pgbaton_upgrade.doubts() returns table (name text, other boolean, millis bigint)
  language sql stable security definer set search_path = pg_catalog, pg_temp
  as $$ select name, other, millis from pgbaton_upgrade.proof where apart or not equal order by 1 $$;

create or replace function pgbaton_upgrade.compared(out tables bigint, out equal bigint)
  language sql stable security definer set search_path = pg_catalog, pg_temp
  as $$ select count(*), count(*) filter (where equal) from pgbaton_upgrade.proof $$;

-- Discards all comparison results, because the sides have switched roles.
create or replace function pgbaton_upgrade.anew() returns void
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$ delete from pgbaton_upgrade.pieces $$;

-- Returns the tables whose rows are not replicated because they were created or recreated after the upgrade began.
create or replace function pgbaton_upgrade.left_out() returns table (name text)
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    select name from pgbaton_upgrade.tables where not apart
    except
    select format('%I.%I', schemaname, tablename) from pg_publication_tables where pubname ~ '^pgbaton_(upgrade|back)$'
  $$;

-- Returns the tables and databases on the inactive side that receive no replicated changes.
create or replace function pgbaton_upgrade.unsubscribed() returns table (name text)
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    select name from pgbaton_upgrade.tables t
     where not apart and not exists (select from pg_subscription_rel where srrelid = t.relation)
    union
    select 'database ' || quote_ident(datname) from pg_database d
     where datallowconn and not datistemplate and current_database() = 'postgres'
       and not exists (select from pg_subscription where subdbid = d.oid and subname ~ '^pgbaton_(upgrade|back)$')
  $$;
