#!/usr/bin/env bash
# import-test.sh CHECKOUT [CASE]: runs a pod's import from PostgreSQL 15 into 17, without Kubernetes. Needs root, the toolbox, and its own mount,
# network and PID namespaces. OperatorImportTest covers the operator's part and failovers.
set -euo pipefail
shopt -s inherit_errexit

if ((EUID == 0)); then
    ip link set lo up
    mount -t tmpfs -o mode=1777 none /run
    mkdir /run/{bin,extension}
    cp "$1"/k8s/images/pgbaton-{import*,psql,ready} "$1/lab/scripts/import-test.sh" "$1/docs/install/kubernetes-import.md" /run/bin/
    # The pod stores its reports in etcd.
    printf '#!/bin/sh\necho "$3$4" >>/run/reports\n' >/run/bin/pgbaton-report
    chmod -R a+rx /run/bin
    # An extension like PostGIS: its configuration table has rows of its own, and the user's.
    for major in 15 17; do
        directory=$(dirname "$(find /usr/{lib,share}/postgresql/$major -name plpgsql.control 2>/dev/null || :)")
        cp -r "$directory" /run/extension/$major
        mount --bind /run/extension/$major "$directory"
        echo "default_version = '1'" >"$directory/units.control"
        cat >"$directory/units--1.sql" <<'SQL'
create table units (id serial primary key, name text);
insert into units (name) values ('metre');
select pg_extension_config_dump('units', 'where id > 1');
select pg_extension_config_dump('units_id_seq', '');
create table symbols (unit int primary key references units);
select pg_extension_config_dump('symbols', '');
SQL
    done
    echo "default_version = '1'" >/run/extension/15/provider.control
    echo 'create table provider_keys (id int primary key)' >/run/extension/15/provider--1.sql
    mkdir /run/locales-15
    cp -r /usr/lib/locale/C.utf8 /run/locales-15/only_on_source.UTF-8
    chmod -R a+rX /run/extension /run/locales-15
    cd /run
    mount -t tmpfs none /tmp
    exec setpriv --reuid=postgres --regid=postgres --init-groups env -i LANG=C.UTF-8 PATH=/run/bin:/usr/lib/postgresql/17/bin:/usr/bin import-test.sh "${2-}"
fi

export PGBATON_DATABASES=app PGBATON_CLUSTER=orders-1 PGBATON_POSTGRES=17 PGHOST=/run/postgresql
setup=/run/secrets/setup
passed=0
mkdir -p $setup $PGHOST /run/pgbaton
echo '-- 1' >$setup/databases.sql
printf '1 ' >/run/pgbaton/databases.report
echo 'host=127.0.0.1 port=5415 dbname=shop user=reader' >$setup/import-source
echo 'host=127.0.0.1 dbname=pgbaton_import user=app' >$setup/import-target
echo app >$setup/import-owner

sql() { PGOPTIONS='-c client_min_messages=error' psql --no-psqlrc --quiet --no-align --tuples-only --set=ON_ERROR_STOP=1 "$@"; }
on_source() { sql --port=5415 shop <<<"$1"; }
as_app() { sql --username=app app <<<"$1"; }

fail() {
    echo "import-test: $*" >&2
    tail -n 15 /run/reports /run/log-{15,17} >&2
    exit 1
}

# same EXPECTED ACTUAL
same() { [[ $2 == "$1" ]] || fail "expected '$1', but got '$2'"; }

# start MAJOR PORT
start() {
    "/usr/lib/postgresql/$1/bin/initdb" --no-sync --auth=trust "/run/data-$1" >/dev/null
    # Only the source finds the locale only_on_source.
    LOCPATH=/run/locales-$1:/usr/lib/locale "/usr/lib/postgresql/$1/bin/pg_ctl" start --silent --pgdata="/run/data-$1" --log="/run/log-$1" \
        --options="-p $2 -k $PGHOST -c wal_level=logical -c wal_retrieve_retry_interval=1s"
}

# given SQL [OPTIONS]: creates the source's database, and the empty one that pgbaton-initialize creates.
given() {
    rm -f $setup/import-{publication,row-security,excluded-*}
    sql --port=5415 postgres <<<"drop database if exists shop with (force); create database shop ${2-}; alter role reader reset all"
    on_source "$1"
    sql postgres <<<"drop database if exists app with (force); drop database if exists pgbaton_import with (force); create database app;
        comment on database app is 'waiting for spec.import'"
    sql app <<<'create extension units'
}

publish() {
    echo move >$setup/import-publication
    on_source "create publication move for $1"
}

# import MODE: runs the task once, and prints its result or error.
import() {
    : >/run/reports
    echo "$1 $RANDOM" >$setup/import
    pgbaton-import <$setup/import 2>&1
}

imports() {
    result=$(import "$1") || fail "the import has failed: $result"
    [[ $result == 'The import is complete.'* ]] || fail "unexpected result: $result"
    same 0 "$(on_source 'select count(*) from pg_replication_slots')"
    same 0 "$(as_app 'select count(*) from pg_parameter_acl')"
}

# refuses MODE TEXT...
refuses() {
    local said text
    ! said=$(import "$1") || fail "the import has succeeded, but should have said: ${*:2}"
    for text in "${@:2}"; do [[ $said == *"$text"* ]] || fail "'$text' is missing in: $said"; done
}

# follows: runs the task until it asks the user to stop the writers.
follows() {
    : >/run/reports
    import follow >/run/result &
    until grep --quiet 'To complete the import' /run/reports; do
        kill -0 $! 2>/dev/null || fail "the import has ended: $(</run/result)"
        ! grep --quiet 'keeps failing' /run/reports || fail 'the subscription keeps failing'
        sleep 0.2
    done
    rm $setup/import
    wait $! || same 75 $?
}

# lock TABLE: locks a table of the source until "unlock".
lock() {
    on_source "begin; lock $1; select pg_sleep(3600)" &>/dev/null &
    until [[ $(on_source "select count(*) from pg_stat_activity where wait_event = 'PgSleep'") == 1 ]]; do sleep 0.2; done
}

unlock() { on_source "select pg_terminate_backend(pid) from pg_stat_activity where wait_event = 'PgSleep'" >/dev/null; }

tenants="create table open (id int primary key); create table forced (id int primary key); insert into open values (1), (2); insert into forced values (1), (2);
    alter table open enable row level security; alter table forced enable row level security, force row level security;
    create policy first on open using (id = 1); create policy first on forced using (id = 1);
    create materialized view total as select count(*) from forced"

case_row_security_by_dump() {
    given "$tenants"
    refuses copy 'spec.import.rowSecurity must be force or bypass: public.open.'
    echo bypass >$setup/import-row-security
    imports copy
    same '2|1|2' "$(as_app 'select (select count(*) from open), (select count(*) from forced), (table total)')"
}

case_row_security_by_publication() {
    given "$tenants"
    publish 'all tables'
    echo force >$setup/import-row-security
    imports complete
    same '1|1' "$(as_app 'select (select count(*) from open), (select count(*) from forced)')"
    same '2|2' "$(sql app <<<'select (select count(*) from open), (select count(*) from forced)')"
}

units="create extension units; insert into units (name) values ('foot'); insert into symbols values (1), (2); create table parts (id int primary key)"

# has_units NAMES NEXT_ID
has_units() { same "$1|$2|2" "$(as_app "select string_agg(name, ' ' order by id), nextval('units_id_seq'), (select count(*) from symbols) from units")"; }

case_extension_rows_by_dump() {
    given "$units"
    imports copy
    has_units 'metre foot' 3
}

case_extension_rows_by_each_kind_of_publication() {
    local tables
    for tables in 'all tables' 'table parts'; do
        given "$units"
        publish "$tables"
        follows
        on_source "insert into units (name) values ('inch')"
        imports complete
        has_units 'metre foot inch' 4
    done
}

case_timeouts_of_the_source() {
    given "create table big as select generate_series(1, 2000000) id; alter table big replica identity full;
        alter role reader set statement_timeout = '100ms'; alter role reader set idle_in_transaction_session_timeout = '100ms'"
    publish 'all tables'
    follows
    imports complete
    same 2000000 "$(as_app 'select count(*) from big')"
    given "create table small as select 1 id; alter role reader set idle_in_transaction_session_timeout = '10ms'"
    imports copy
}

case_exclusions() {
    given 'create extension provider; create schema "a ""b"" *"; create table "a ""b"" *".users (id int primary key);
        create function "a ""b"" *".f() returns int language internal as $$pg_backend_pid$$;
        create schema "a ""b"" c"; create table "a ""b"" c".kept (id int references "a ""b"" *".users)'
    refuses copy 'spec.import.excludeExtensions: provider' 'functions that only a superuser can create'
    echo '["provider","other"]' >$setup/import-excluded-extensions
    echo '["a \"b\" *"]' >$setup/import-excluded-schemas
    on_source 'insert into "a ""b"" c".kept values (null)'
    refuses copy 'schema "a "b" *" does not exist'
    same 0 "$(sql pgbaton_import <<<'select count(*) from "a ""b"" c".kept')"
    on_source 'alter table "a ""b"" c".kept drop constraint kept_id_fkey'
    publish 'all tables'
    refuses follow 'must be removed from the publication: "a ""b"" *".users, public.provider_keys'
    rm $setup/import-publication
    imports copy
    same '1|' "$(as_app "select count(*), to_regnamespace('\"a \"\"b\"\" *\"') from \"a \"\"b\"\" c\".kept")"
}

views="create table items (id int primary key); insert into items values (1), (2);
    create function total() returns bigint language plpgsql as 'begin return (select count(*) from items); end';
    create view middle as select 0::bigint n; create materialized view top as table middle;
    create materialized view bottom as select total() n; create or replace view middle as table bottom;
    create materialized view empty as select 1 / 0 with no data"

case_materialized_views() {
    given "$views"
    refuses copy 'SET search_path for PostgreSQL 17 and later: public.bottom.'
    on_source 'alter function total() set search_path = public'
    imports copy
    same 2 "$(as_app 'table top')"
}

case_view_that_fails_before_the_writers_stop() {
    given 'create table items (id int primary key); create materialized view ratios as select 1 / id from items; insert into items values (0)'
    publish 'all tables'
    refuses follow 'The materialized view public.ratios cannot be refreshed: division by zero'
    ! grep 'To complete the import' /run/reports || fail 'the user was asked to stop the writers'
    same 'Nothing was imported.' "$(import cancel)"
}

case_collation() {
    local words="select string_agg(word, '' order by word), upper('é') from unnest('{a, B, c}'::text[]) word" source
    given 'create table items (id int primary key)' "template template0 encoding 'UTF8' locale 'C'"
    imports copy
    same 'Bac|é' "$(as_app "$words")"
    # The build of version 15 has no ICU.
    given ''
    sql postgres <<<"create database icu owner app template template0 locale_provider icu icu_locale 'en-US' icu_rules '&c < a'"
    source=$(<$setup/import-source)
    echo 'host=127.0.0.1 dbname=icu user=app' >$setup/import-source
    imports copy
    echo "$source" >$setup/import-source
    same 'Bca|É' "$(as_app "$words")"
    given 'create table items (id int primary key)' "template template0 locale 'only_on_source.UTF-8'"
    refuses copy "no UTF-8 database with the source's locale" only_on_source
}

case_large_objects() {
    given "select lo_from_bytea(7, 'abc') \g /dev/null"
    refuses copy 'large objects that its role cannot read: 1'
    on_source 'grant select on large object 7 to reader'
    imports copy
    same abc "$(as_app "select encode(lo_get(7), 'escape')")"
}

case_many_tables_by_dump() {
    local rows="select string_agg(query_to_xml('select count(*), sum(id) from only ' || oid::regclass, false, true, '')::text, '' order by relname)
        from pg_class where relkind = 'r' and relnamespace = 'public'::regnamespace and relname not in ('units', 'symbols')" expected
    given "create table parted (id serial primary key) partition by hash (id);
        select format('create table %I partition of parted for values with (modulus 6, remainder %s)', e'p.*\"\n' || n, n) from generate_series(0, 5) n \gexec
        insert into parted select from generate_series(1, 10000);
        create table parent (id int references parted); create table child () inherits (parent); insert into parent values (1); insert into child values (2)"
    imports copy
    expected=$(on_source "$rows")
    same "$expected" "$(as_app "$rows")"
    same 10001 "$(as_app 'insert into parted default values returning id')"
}

case_publication_from_the_manual() {
    given 'create extension provider; create table keyed (id int primary key); create table keyless () inherits (keyed); insert into keyless values (1)'
    echo move >$setup/import-publication
    echo '["provider"]' >$setup/import-excluded-extensions
    on_source "$(sed -n '/^```sql/,/^```$/{/```/!p}' /run/bin/kubernetes-import.md)"
    on_source 'update keyless set id = 2'
    refuses follow 'must not be published without one: public.keyless.'
    on_source 'alter table keyless add primary key (id); alter publication move add table keyless'
    imports complete
}

case_row_counts() {
    given 'create table small (id int primary key); create table large (id int primary key);
        insert into small values (1); insert into large select generate_series(1, 10000); analyze'
    publish 'all tables'
    follows
    # The count of this table does not end.
    lock large
    sql pgbaton_import <<<'delete from small'
    refuses complete 'other row counts than on the source: public.small'
    on_source 'delete from small'
    imports complete
    [[ $result == *'rows were not counted: 1.' ]] || fail "unexpected result: $result"
    unlock
}

start 15 5415
start 17 5432
sql --port=5415 postgres <<<'create role reader login replication bypassrls in role pg_read_all_data'
sql postgres <<<'create role app login'
for case in $(compgen -A function "case_${1-}"); do
    echo "import-test: ${case#case_}" >&2
    $case
    passed=$((passed + 1))
done
echo "$passed passed, 0 failed"
