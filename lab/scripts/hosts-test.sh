#!/usr/bin/env bash
# hosts-test.sh CHECKOUT [CASE...]: tests the packages and playbooks on booted Debian hosts. The default case is "site".
# Each case starts with fresh hosts, which are removed afterwards.
set -euo pipefail
here=$1
shift
# shellcheck source=lab/scripts/common.sh
. "$here/lab/scripts/common.sh"
hosts=$cache/hosts/run
log=$here/target/hosts-test.log
pgbaton() { "$here/pgbaton" "$@"; }

step() { say "hosts: $1"; }
fail() {
    say "hosts: $1"
    tail -n 40 "$log" >&2
    save_journals
    exit 1
}

# The hosts are removed when the test ends, together with their logs.
save_journals() {
    local name
    for name in $(grep -o '^db[0-9]*' "$hosts/inventory.ini"); do
        timeout 30 "$here/pgbaton" hosts sh "$name" journalctl --no-pager --output=short-iso >"$here/target/hosts-journal-$name.log" 2>&1 || :
    done
    say "hosts: the journals are in $here/target/hosts-journal-*.log"
}

# Leave out backups and the shared address: a machine with two cores cannot run more services.
few='{"pgbaton_backups": {}, "pgbaton_shared_address": ""}'

playbook() {
    local name=$1
    shift
    pgbaton hosts run ansible-playbook "pgbaton.cluster.$name" --extra-vars "$few" "$@" >"$log" 2>&1 </dev/null || fail "the playbook $name failed"
}

unchanged() { ! grep -E 'changed=[1-9]' "$log" >&2 || fail "the playbook made changes, but none were expected"; }

# await WHAT COMMAND...: repeats the command until it succeeds, for up to 180 s.
await() {
    local what=$1 end=$((SECONDS + 180))
    shift
    until "$@" >"$log" 2>&1; do
        ((SECONDS < end)) || fail "timed out waiting until $what"
        sleep 0.5
    done
}

addresses=10.77.0.11,10.77.0.12,10.77.0.13

# client PORT COMMAND...: runs a PostgreSQL client with a connection string that lists the addresses.
client() {
    local port=$1
    shift
    pgbaton hosts run env "PGPASSWORD=$password" "$@" \
        "host=$addresses port=$port dbname=app user=app target_session_attrs=read-write connect_timeout=3"
}

primary() { pgbaton hosts sh "$1" pgbaton status --json | python3 -c 'import json, sys; print(json.load(sys.stdin)["topology"]["primary"])'; }

sql() { client 6432 psql --no-psqlrc --quiet --tuples-only --no-align --set=ON_ERROR_STOP=1 --command="$1"; }

# Starts clients that write until end_load stops them. A client that gets an error exits with a message.
begin_load() {
    echo 'insert into written default values;' >"$hosts/load.sql"
    client "$1" /usr/lib/postgresql/17/bin/pgbench --no-vacuum --client=4 --time=3000 --rate=40 --progress=5 --file="$hosts/load.sql" >"$hosts/load" 2>&1 &
    load=$!
}

end_load() {
    kill -0 $load 2>/dev/null || fail "the clients exited early: $(tail -n 5 "$hosts/load")"
    pkill --pgroup 0 -f "$hosts/load.sql"
    wait $load || :
    ! grep -qE 'aborted|[1-9][0-9]* failed' "$hosts/load" || fail "a client's statement failed: $(tail -n 5 "$hosts/load")"
}

make_cluster() {
    step "creating a cluster with the site playbook"
    playbook site "$@"
    password=$(sed -n 's/^  owner: //p' "$hosts/pgbaton-secrets.yml")
    sql 'create table written (id bigserial primary key, at timestamptz default now())'
}

# expect_libraries LIST: checks the libraries that each server has loaded.
expect_libraries() {
    local name
    for name in db1 db2 db3; do
        pgbaton hosts sh "$name" su postgres -c "psql -XAtc 'show shared_preload_libraries'" >"$log" 2>&1
        [[ $(tr -d ' \r' <"$log") == "$1" ]] || fail "$name has not loaded $1"
    done
}

case_site() {
    local old tries
    make_cluster
    expect_libraries pgbaton_commit_guard
    step "powering off the primary's host"
    sql 'insert into written default values'
    old=$(primary db3)
    pgbaton hosts kill "$old"
    for ((tries = 0; tries < 60; tries++)); do
        # shellcheck disable=SC2310 # fails until the pools are rerouted
        ! sql 'insert into written default values' 2>/dev/null || break
    done
    (($(sql 'select count(*) from written') >= 2)) || fail "a write is missing"
    step "restarting the old primary, which must rejoin as a standby"
    pgbaton hosts start "$old"
    for ((tries = 0; tries < 120; tries++)); do
        [[ $(pgbaton hosts sh "$old" su postgres -c 'psql --no-psqlrc --tuples-only --no-align --command="select status from pg_stat_wal_receiver"' 2>/dev/null) != streaming ]] || return 0
    done
    fail "$old is not streaming from the new primary"
}

# login ADDRESS USER PASSWORD [DATABASE [STATEMENT]]: runs a statement through one pool, from outside the hosts.
login() { pgbaton hosts run env "PGPASSWORD=$3" psql --no-psqlrc --command="${5-select}" "host=$1 port=6432 user=$2 dbname=${4-app}"; }

# is_refused WORDS ARGUMENT...: succeeds if the login fails with these words.
is_refused() { ! login "${@:2}" >"$log" 2>&1 && grep -q "$1" "$log"; }

as_superuser() { pgbaton hosts sh db1 su postgres -c 'psql --no-psqlrc --quiet --set=ON_ERROR_STOP=1' <<<"$1" >"$log" 2>&1 || fail "db1 refused: $1"; }

# The clients' rule does not cover the hosts, as if they were in other subnets.
case_access() {
    local few='{"pgbaton_shared_address": "", "pgbaton_backups": {}, "pgbaton_kafka_hosts": [], "pgbaton_clients": ["10.77.0.1/32"]}' direct
    local rules=/etc/postgresql/17/main/pg_hba.conf pool=10.77.0.13
    make_cluster
    direct=$(grep -o 'postgresql://[^"]*:5432[^"]*' "$log")
    step "using the connection string for sessions, and checking that the pool keeps no setting"
    pgbaton hosts run psql --no-psqlrc --set=ON_ERROR_STOP=1 -c 'create temporary table t ()' -c 'table t' "${direct/PASSWORD/$password}" >"$log" 2>&1 ||
        fail "the second connection string does not give a session"
    sql "set search_path = ''"
    sql 'table written'
    step "connecting without TLS"
    is_refused 'SSL required' "$pool sslmode=disable" app "$password" || fail "the pool admitted a client without TLS"
    ! pgbaton hosts run psql --command=select "${direct/PASSWORD/$password}&sslmode=disable" >"$log" 2>&1 && grep -q 'no encryption' "$log" ||
        fail "PostgreSQL admitted a client without TLS"
    step "logging in with a new role and a changed password, at a pool whose PostgreSQL is stopped"
    pgbaton hosts sh db3 systemctl stop postgresql@17-main
    as_superuser "create role staff; create role reader login password 'r' in role staff; alter role app password 'changed'; alter role postgres password 'p'"
    { login $pool reader r && login $pool app changed; } >"$log" 2>&1 || fail "the pool refused a valid password"
    is_refused 'authentication failed' $pool app "$password" || fail "the pool accepted the previous password"
    is_refused 'no such user' $pool postgres p || fail "the pool admitted a superuser"
    is_refused rejected $pool pgbaton_pool "$(sed -n 's/^  pool: //p' "$hosts/pgbaton-secrets.yml")" pgbouncer 'show version' ||
        fail "the admin console admitted another host"
    step "rejecting a group in the primary's pg_hba.conf"
    pgbaton hosts sh db1 sh -ec "sed -i '1i host all +staff samenet reject' $rules; systemctl reload postgresql@17-main"
    await "the pool applies the rule" is_refused rejected $pool reader r
    login $pool app changed >"$log" 2>&1 || fail "the rule has locked out another role"
    step "adding a rule that PgBouncer cannot express"
    pgbaton hosts sh db1 sh -ec "sed -i '1i host all app .example.com reject' $rules; systemctl reload postgresql@17-main"
    await "the pool rejects the role everywhere" is_refused rejected $pool app changed
    pgbaton hosts sh db3 journalctl --unit=pgbaton-pool-rules | grep 'cannot express the address .example.com' >"$log" || fail "the rule was not reported"
}

# as_gateway SCRIPT: runs a script on db1 with the user, the groups and the files of the gateway.
as_gateway() {
    # shellcheck disable=SC2016 # expands on the host
    pgbaton hosts sh db1 sh -ec '
        pid=$(systemctl show --property=MainPID --value pgbaton@gateway)
        ids() { sed -n "s/^$1:\s*//p" /proc/$pid/status | xargs | tr " " ,; }
        nsenter --target=$pid --mount setpriv --reuid="$(ids Uid | cut -d, -f1)" --regid="$(ids Gid | cut -d, -f1)" --groups="$(ids Groups)" sh -ec "$0"' "$1"
}

# gateway_fails WORDS SCRIPT
gateway_fails() { ! as_gateway "$2" >"$log" 2>&1 && grep -qi "$1" "$log" || fail "the gateway could run, or was refused for another reason: $2"; }

# Has the parts that the other cases leave out.
case_exposed() {
    local few='{"pgbaton_haproxy": true, "pgbaton_clients": ["10.77.0.1/32"]}' tls=/etc/pgbaton/tls
    local etcdctl="etcdctl --endpoints=https://127.0.0.1:2379 --cacert=$tls/authority.crt --cert=$tls/host.crt --key=$tls/host.key"
    make_cluster
    step "using the gateway's key"
    as_gateway 'pgbaton hold --reason test; pgbaton release; pgbaton status' >"$log" 2>&1 || fail "the gateway cannot operate the cluster"
    gateway_fails 'permission denied' "$etcdctl put /pgbaton/v1/clusters/main/spec x"
    gateway_fails 'permission denied' 'cat /var/lib/pgbaton/.ssh/id_ed25519'
    gateway_fails 'permission denied' 'cat /etc/pgbaton/secrets/control'
    gateway_fails 'access denied' "pgbackrest --no-config --log-level-file=off --repo1-host=10.77.0.12 --repo1-host-type=tls --repo1-host-ca-file=$tls/authority.crt \
        --repo1-host-cert-file=$tls/host.crt --repo1-host-key-file=$tls/host.key repo-ls"
    gateway_fails 'bad certificate' "echo | openssl s_client -quiet -connect 10.77.0.11:2380 -cert $tls/host.crt -key $tls/host.key"
    step "connecting through HAProxy and the shared address"
    await "HAProxy routes writes" client 5000 psql --command=select
    await "HAProxy routes reads" pgbaton hosts run env "PGPASSWORD=$password" psql --command=select 'host=10.77.0.11 port=5001 dbname=app user=app'
    await "a host has the shared address" login 10.77.0.10 app "$password"
    pgbaton hosts sh db2 sh -ec "ip address add 10.77.0.99/32 dev lo; ip route add 10.77.0.11/32 dev \$(ls /sys/class/net | grep -v lo) src 10.77.0.99
        ! psql --command=select 'host=10.77.0.11 port=5000 user=app password=$password' 2>/tmp/refusal || exit; cat /tmp/refusal; ip route del 10.77.0.11/32" >"$log" 2>&1 &&
        grep -q 'server closed the connection' "$log" || fail "HAProxy admitted an address outside pgbaton_clients"
    step "powering off the primary's host while a client writes"
    lose_primary_under_load
}

case_upkeep() {
    make_cluster
    step "running the playbook again, which must change nothing"
    playbook site
    unchanged
    playbook site --check
    unchanged
    step "checking that the playbook keeps manual changes"
    pgbaton hosts sh db2 sh -ec '
        sed "s/^    vantages:/    mode: manual\n&/" /etc/pgbaton/cluster.yaml >/root/mine.yaml
        echo "  rejoin: { reclone: ask }" >>/root/mine.yaml
        pgbaton apply --file /root/mine.yaml
        echo PGBATON_DRILL_FOLDER=/srv/drills >>/etc/pgbaton/pgbaton.env'
    playbook site
    unchanged
    pgbaton hosts sh db2 sh -ec '
        pgbaton apply --file /root/mine.yaml | grep -q unchanged
        grep -q DRILL /etc/pgbaton/pgbaton.env
        sed -i "s/mode: manual/mode: automatic/" /root/mine.yaml
        pgbaton apply --file /root/mine.yaml' >"$log" 2>&1 || fail "the playbook reverted a manual change"
    begin_load 6432
    step "upgrading the packages while clients write"
    pgbaton hosts newer
    playbook upgrade
    step "replacing a lost host while clients write"
    pgbaton hosts renew db3
    playbook site
    step "removing pgbaton while PostgreSQL keeps running"
    playbook remove
    end_load
    step "restarting PostgreSQL after the removal of unneeded packages"
    pgbaton hosts sh db3 sh -ec '
        apt-get autoremove --yes
        apt-get remove --yes pgbaton-commit-guard 2>&1 | grep /etc/postgresql/17/main/conf.d/pgbaton.conf
        systemctl restart postgresql@17-main' >"$log" 2>&1 || fail "the commit guard's package did not refuse its removal"
    expect_libraries pgbaton_commit_guard
}

upgrade_under_patroni() {
    begin_load 6432
    step "upgrading the packages while clients write"
    pgbaton hosts newer
    playbook upgrade --extra-vars pgbaton_engine=patroni
    end_load
    step "checking that every server runs the upgraded PostgreSQL"
    pgbaton hosts run ansible all --module-name=shell \
        --args='! ls -l /proc/$(head -n 1 /var/lib/postgresql/17/main/postmaster.pid)/exe | grep deleted' >"$log" 2>&1 </dev/null || fail "a server is still running the old PostgreSQL executable"
}

postmasters() {
    local name
    for name in db1 db2 db3; do pgbaton hosts sh "$name" head -n 1 /var/lib/postgresql/17/main/postmaster.pid; done
}

# migrate ENGINE: runs the playbook while clients write. No statement may fail, and no server may restart.
migrate() {
    local before
    step "migrating to the engine $1 while clients write"
    before=$(postmasters)
    begin_load 6432
    playbook migrate --extra-vars "pgbaton_engine=$1"
    end_load
    [[ $(postmasters) == "$before" ]] || fail "the migration restarted PostgreSQL"
}

two_standbys() { (($(sql "select count(*) from pg_stat_replication where application_name like 'db_'") == 2)); }

case_patroni() {
    local few='{"pgbaton_backups": {}, "pgbaton_shared_address": "", "pgbaton_kafka_hosts": []}'
    make_cluster --extra-vars pgbaton_engine=patroni
    [[ $(sql 'show max_slot_wal_keep_size') != -1 ]] || fail "Patroni does not limit the WAL that a replication slot retains"
    expect_libraries pgbaton_commit_guard
    upgrade_under_patroni
    migrate streaming
    step "switching over, after which PostgreSQL's own unit must restart the old primary as a standby"
    await "a switchover succeeds" pgbaton hosts sh db1 pgbaton switchover
    await "both standbys stream" two_standbys
    migrate patroni
    step "powering off the primary's host under Patroni"
    sql 'truncate written'
    lose_primary_under_load
}

case_repmgr() {
    take_over repmgr
    expect_libraries repmgr,pgbaton_commit_guard
}

case_streaming() {
    take_over nobody
    expect_libraries pgbaton_commit_guard
}

take_over() {
    local number port
    step "creating an existing cluster (failover manager: ${1/nobody/none})"
    for number in 1 2 3; do
        pgbaton hosts sh "db$number" sh -s "$number" "$1" <"$here/lab/scripts/their-host.sh" >"$log" 2>&1 || fail "db$number could not be set up as a node"
    done
    password=theirs
    pgbaton hosts sh db1 su postgres -c "psql -qc \"create role app login password '$password'\" && createdb --owner=app app"
    client 5432 psql --quiet --command='create table written (id bigserial primary key, at timestamptz default now())'
    pgbaton hosts sh db1 cat /etc/ssl/certs/ssl-cert-snakeoil.pem >"$hosts/theirs.crt"
    begin_load 5432
    step "taking over the cluster with pgbaton while clients write"
    playbook site --extra-vars '{"pgbaton_take_over": true}'
    end_load
    step "checking that the certificate and the access rules are kept"
    for port in 5432 6432; do
        pgbaton hosts run env "PGPASSWORD=$password" psql --command=select "host=10.77.0.11 port=$port user=app sslmode=verify-ca sslrootcert=$hosts/theirs.crt" \
            >"$log" 2>&1 || fail "port $port has another certificate"
    done
    login '10.77.0.11 sslmode=disable' app "$password" >"$log" 2>&1 || fail "a client without TLS is locked out"
    ! pgbaton hosts sh db1 grep samenet /etc/postgresql/17/main/pg_hba_clients.conf >"$log" || fail "the takeover admits further addresses"
    begin_load 6432
    step "applying settings with a rolling restart while clients write"
    pgbaton hosts sh db2 pgbaton restart --author hosts-test
    end_load
}

# Starts a client that inserts consecutive numbers, and records those that were acknowledged.
write_numbers() {
    # Create the file first: await_writes may otherwise read it before the background shell has created it.
    : >"$hosts/acknowledged"
    # shellcheck disable=SC2016 # expands in the inner shell
    client 6432 sh -c 'number=0
        while :; do
            number=$((number + 1))
            psql --no-psqlrc --quiet --command="insert into written (id) values ($number)" "$0" 2>/dev/null && echo $number
        done' >>"$hosts/acknowledged" &
    load=$!
}

# Waits for 20 more acknowledged writes, which is more than can have been in flight.
await_writes() {
    local enough tries
    enough=$(($(wc -l <"$hosts/acknowledged") + 20))
    for ((tries = 0; tries < 600; tries++)); do
        (($(wc -l <"$hosts/acknowledged") < enough)) || return 0
        sleep 0.2
    done
    fail "writes are no longer being acknowledged"
}

lose_primary_under_load() {
    write_numbers
    await_writes
    pgbaton hosts kill "$(primary db1)"
    await_writes
    pkill --pgroup 0 -f 'insert into written'
    wait $load || :
    sql 'select id from written' | sort >"$hosts/written"
    [[ -z $(sort "$hosts/acknowledged" | comm -23 - "$hosts/written") ]] || fail "an acknowledged write was lost"
}

case_regions() {
    make_cluster
    step "powering off the primary's region while a client writes"
    lose_primary_under_load
}

# The names are in each host's /etc/hosts. The hosts have no name server, so removing them has the effect of a DNS outage.
case_names() {
    local name
    make_cluster --extra-vars '{"pgbaton_tls": false}'
    step "the nodes are declared by name, and the pools get their hosts file as docs/install/dns.md describes"
    for name in db1 db2 db3; do
        pgbaton hosts sh "$name" sh -ec 'for n in 1 2 3; do echo "10.77.0.1$n db$n.test"; done >>/etc/hosts'
        sed -n '/^install -o pgbaton/,/^systemctl restart/p' "$here/docs/install/dns.md" | pgbaton hosts sh "$name" sh -es >"$log" 2>&1 ||
            fail "the commands of docs/install/dns.md failed on $name"
    done
    pgbaton hosts sh db1 sh -ec '
        sed -E "s/host: 10.77.0.1(.)/host: db\1.test/" /etc/pgbaton/cluster.yaml >/root/names.yaml
        pgbaton apply --file /root/names.yaml' >"$log" 2>&1 || fail "the cluster file with names was refused"
    for name in db1 db2 db3; do
        await "PgBouncer on $name has the names in its hosts file" pgbaton hosts sh "$name" sh -ec '
            grep "host=db..test" /etc/pgbouncer/pgbaton/*.ini
            [ "$(grep -c "# pgbaton: identified" "/proc/$(cat /run/pgbouncer/pgbouncer.pid)/root/etc/hosts")" = 3 ]'
    done
    step "the names stop resolving, and the primary's host loses power while a client writes"
    # In place: replacing the file would remove PgBouncer's mount.
    for name in db1 db2 db3; do
        pgbaton hosts sh "$name" sh -ec 'grep -v "[.]test$" /etc/hosts >/root/hosts || :; cat /root/hosts >/etc/hosts'
    done
    lose_primary_under_load
}

# refuses WORDS OPTION...: runs the site playbook, which must fail with these words, and must create no database.
refuses() {
    local words=$1
    shift
    ! pgbaton hosts run ansible-playbook pgbaton.cluster.site --extra-vars "$few" "$@" >"$log" 2>&1 </dev/null || fail "the playbook did not refuse: $words"
    grep -q "$words" "$log" || fail "the playbook failed without reporting: $words"
    pgbaton hosts sh db1 test ! -e /var/lib/postgresql/17/main/PG_VERSION || fail "the playbook created a database"
}

all_archived() { [[ $(pgbaton hosts sh "$1" su postgres -c "psql -XAtc \"select last_archived_wal >= '$2' from pg_stat_archiver\"") == t ]]; }

case_recovery() {
    local few='{"pgbaton_shared_address": "", "pgbaton_kafka_hosts": []}' xid
    make_cluster
    step "taking a backup, switching over, and writing on the new timeline"
    await "a backup succeeds" pgbaton hosts sh db1 pgbaton backup now
    await "a switchover succeeds" pgbaton hosts sh db1 pgbaton switchover
    sql 'insert into written (id) values (42)'
    lose_all_hosts
    rm "$hosts/pgbaton-secrets.yml"
    refuses 'until the backup repository can be read' --extra-vars '{"pgbaton_backups": {"repo1-path": "/etc/hostname/backups"}}'
    refuses 'set pgbaton_restore to true'
    step "restoring the cluster with the site playbook"
    playbook site --extra-vars pgbaton_restore=true
    grep -q 'restored backup .*, timeline 2, last commit at' "$log" || fail "the playbook did not print what it restored"
    password=$(sed -n 's/^  owner: //p' "$hosts/pgbaton-secrets.yml")
    [[ $(sql 'insert into written (id) values (43); select sum(id) from written') == 85 ]] || fail "the last commit was not restored"
    await "both standbys stream" two_standbys
    await "a drill restores the old backup and the new timeline" pgbaton hosts sh db1 pgbaton drill now
    xid=$(sql 'insert into written (id) values (1000) returning xmin')
    lose_all_hosts
    step "restoring the cluster up to a transaction"
    playbook site --extra-vars "{\"pgbaton_restore\": true, \"pgbaton_restore_target\": {\"before_xid\": $xid}}"
    [[ $(sql 'select sum(id) from written') == 85 ]] || fail "the restore did not stop before transaction $xid"
}

# lose_all_hosts: archives all commits, and replaces each host with an empty one.
lose_all_hosts() {
    local name segment
    name=$(primary db1)
    segment=$(pgbaton hosts sh "$name" su postgres -c 'psql -XAtc "select pg_walfile_name(pg_switch_wal())"')
    await "$segment is archived" all_archived "$name" "$segment"
    step "losing all hosts"
    for name in db1 db2 db3; do pgbaton hosts kill "$name"; done
    pgbaton hosts renew db1 db2 db3
}

# runbook HOST FIRST LAST: runs the commands of docs/operate/one-survivor.md from the first pattern to the last.
runbook() {
    sed -n "/$2/,/$3/p" "$here/docs/operate/one-survivor.md" | sed 's/^ *//; /^```/d; s/--force --fenced/& --confirm main/' |
        pgbaton hosts sh "$1" env "NAME=$1" sh -es
}

# survive HOST: powers off the other hosts, and follows the runbook until a client has written.
survive() {
    local name
    for name in db1 db2 db3; do [[ $name == "$1" ]] || pgbaton hosts kill "$name"; done
    runbook "$1" 'systemctl set-environment' '```' >"$log" 2>&1 || fail "etcd did not restart with one member"
    await "the cluster file is accepted" runbook "$1" 'sed -E' '```'
    [[ $(pgbaton hosts sh "$1" su postgres -c 'psql -XAtc "select pg_is_in_recovery()"') == f ]] ||
        await "the survivor is promoted" runbook "$1" 'pgbaton failover' '```'
    await "a client writes" timeout 20 "$here/pgbaton" hosts run env "PGPASSWORD=$password" psql --no-psqlrc \
        --command='insert into written default values' "host=10.77.0.1${1#db} port=6432 dbname=app user=app"
}

quorum_commit() { [[ $(sql 'show synchronous_standby_names') == ANY* ]]; }

case_survivor() {
    make_cluster
    sql 'insert into written default values'
    step "losing the hosts of the primary and of one standby"
    survive db3
    step "replacing both hosts"
    pgbaton hosts renew db1 db2
    playbook site
    await "both standbys stream" two_standbys
    runbook db3 '^pgbaton apply' '```' >"$log" 2>&1 || fail "the original cluster file was not applied"
    await "commits wait for a standby" quorum_commit
    step "losing the hosts of both standbys"
    survive db3
    (($(sql 'select count(*) from written') >= 3)) || fail "a write is missing"
}

# shellcheck source=lab/scripts/hosts-test-sites.sh
. "$here/lab/scripts/hosts-test-sites.sh"
# shellcheck source=lab/scripts/hosts-test-volumes.sh
. "$here/lab/scripts/hosts-test-volumes.sh"
# shellcheck source=lab/scripts/hosts-test-watchdog.sh
. "$here/lab/scripts/hosts-test-watchdog.sh"
# shellcheck source=lab/scripts/hosts-test-year.sh
. "$here/lab/scripts/hosts-test-year.sh"

trap 'pgbaton hosts down' EXIT
mkdir -p "$here/target"
(($#)) || set -- site
for name in "$@"; do
    declare -F "case_$name" >/dev/null || die "hosts test: unknown case '$name'." "Cases: $(compgen -A function case_ | sed 's/^case_//' | xargs)"
    case $name in
    regions) pgbaton hosts up 3 80ms ;;
    year*) pgbaton hosts up 3 subnets ;;
    sites*) pgbaton hosts up 5 ;;
    *) pgbaton hosts up 3 ;;
    esac
    "case_$name"
    pgbaton hosts down
done
say "hosts: $# passed"
