-- Whether both sides have the same rows. Tables are compared in pieces, by hashes alone. Where a piece ends is written on
-- the side that serves, and arrives on the other one as other rows do, so that no value leaves the servers.

-- A piece ends with the row of this key, and the last one of a table has none. It is compared until it is found equal, and
-- once more when it is due. Bytes: of its table, when it was made.
create table if not exists pgbaton_upgrade.pieces (
  relation text, number int, until text[], bytes bigint not null,
  tries int not null default 0, verdict text, millis int, due boolean not null default false,
  primary key (relation, number));

-- What each table was like on this side when its pieces were given up last.
create table if not exists pgbaton_upgrade.shapes (name text primary key, shape text not null);

-- Tables that are otherwise since. A new column, or a new type, gives rows values that are not replicated; a partition
-- misses rows while it is detached.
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

-- Nothing is known any more of these tables' rows.
create or replace function pgbaton_upgrade.forget(relations text[]) returns void
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$ delete from pgbaton_upgrade.pieces where relation = any(relations) $$;

create or replace function pgbaton_upgrade.shaped(names text[], shapes text[]) returns void
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    insert into pgbaton_upgrade.shapes select * from unnest(names, shapes)
      on conflict (name) do update set shape = excluded.shape
  $$;

-- Rows of one key and before, or beyond it; all where there is none.
create or replace function pgbaton_upgrade.range(key text[], operators text, operator text, bound text[]) returns text
  language sql stable set search_path = pg_catalog, pg_temp
  as $$
    select case when bound is null or key is null then 'true' else
      format('(%s) operator(%I.%s) (%s)', array_to_string(key, ', '), operators, operator,
             (select string_agg(quote_nullable(bound[place]), ', ' order by place) from generate_subscripts(key, 1) place)) end
  $$;

-- Divides tables that are not yet, until there are so many new pieces. One whose key sorts by a collation stays whole
-- where the sides sort otherwise, and so does one without a key; if it takes minutes to read, it is not compared.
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
    -- Rows can be large.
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

-- A hash of a piece's rows; null where this side has no such table, or one whose key takes no such values.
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

-- Pieces that were not found equal yet, or else those that are due, and were not looked at so often; with their hashes and
-- what those took, as many as can be had in that time. The newest rows come first.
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

-- For when nobody writes: the pieces that were never found equal, those of tables that are not replicated, and as many of
-- those that did not rest when they were due as take that time.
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

-- What was found: equal, other, or moving. A piece that was equal stays so, and due, while it moves.
create or replace function pgbaton_upgrade.found(relations text[], numbers int[], verdicts text[], took int[]) returns void
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    update pgbaton_upgrade.pieces p
       set verdict = case when due and f.verdict = 'moving' then p.verdict else f.verdict end,
           due = due and f.verdict = 'moving', millis = f.millis, tries = tries + 1
      from unnest(relations, numbers, verdicts, took) f (relation, number, verdict, millis)
     where p.relation = f.relation and p.number = f.number
  $$;

-- Has tables compared again that somebody has written to.
create or replace function pgbaton_upgrade.doubt(relations text[]) returns void
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$ update pgbaton_upgrade.pieces set verdict = null, due = false, tries = 0 where relation = any(relations) $$;

-- Has pieces compared again that were not found equal, and tables that are not replicated. The last piece of a table gets
-- most new rows, and is divided again; all of a table is once it has doubled.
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

-- Has all that was found equal looked at once more: changes can have been left out since, in ways that nobody has seen.
create or replace function pgbaton_upgrade.once_more() returns void
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$ update pgbaton_upgrade.pieces set due = true, tries = 0 where verdict = 'equal' $$;

-- Of each table: whether it was found equal as it is now, whether other rows were found there, and how long it takes to
-- look at what is to be looked at again; null where nobody has looked.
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

-- The tables that are not known to be equal, or to stay so.
create or replace function pgbaton_upgrade.doubts() returns table (name text, other boolean, millis bigint)
  language sql stable security definer set search_path = pg_catalog, pg_temp
  as $$ select name, other, millis from pgbaton_upgrade.proof where apart or not equal order by 1 $$;

create or replace function pgbaton_upgrade.compared(out tables bigint, out equal bigint)
  language sql stable security definer set search_path = pg_catalog, pg_temp
  as $$ select count(*), count(*) filter (where equal) from pgbaton_upgrade.proof $$;

-- The sides have changed places: everything is to be compared again.
create or replace function pgbaton_upgrade.anew() returns void
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$ delete from pgbaton_upgrade.pieces $$;

-- Tables whose rows do not go from one side to the other: somebody has made them since, or made them anew.
create or replace function pgbaton_upgrade.left_out() returns table (name text)
  language sql security definer set search_path = pg_catalog, pg_temp
  as $$
    select name from pgbaton_upgrade.tables where not apart
    except
    select format('%I.%I', schemaname, tablename) from pg_publication_tables where pubname ~ '^pgbaton_(upgrade|back)$'
  $$;

-- Of the side that follows: the tables and databases that take no changes.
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
