# The cases of hosts-test.sh that run an ordinary year: the routine jobs and the usual failures, on an installation with the defaults.
# Each job may use only its own commands, and must leave a healthy cluster without alerts. target/year*.md gets the figures.
# shellcheck shell=bash

clients=$hosts/clients
unit=postgresql@17-main
# The scale of "lab up --busy". With 0, there is no load besides the measuring clients.
scale=${PGBATON_YEAR_SCALE:-100}

# site OPTION...: runs the playbook as the README does.
site() {
    pgbaton hosts run env "ANSIBLE_COLLECTIONS_PATH=$hosts/installed" \
        ansible-playbook -i "$hosts/inventory.ini" pgbaton.cluster.site -e "pgbaton_packages=$hosts/pgbaton" "$@" >"$log" 2>&1 </dev/null ||
        fail "the playbook site failed"
    password=$(sed -n 's/^  owner: //p' "$hosts/pgbaton-secrets.yml")
    sed -n "s/.*For applications: \([^\"]*\).*/\1/; T; s/PASSWORD/$password/p" "$log" >"$hosts/printed"
}

app() { pgbaton hosts run psql --no-psqlrc --quiet --tuples-only --no-align --set=ON_ERROR_STOP=1 --command="$1" "$(<"$hosts/printed")"; }

# must HOST SCRIPT
must() { on "$1" "$2" >"$log" 2>&1 || fail "this failed on $1: $2"; }

a_standby() { printf '%s\n' db3 db2 | grep -vx -m 1 "$(primary db2)"; }

install_for_a_year() {
    step "installing with the README's commands"
    pgbaton hosts run ansible-galaxy collection install --force --collections-path="$hosts/installed" "$here/ansible" >"$log" 2>&1 </dev/null ||
        fail "the collection cannot be installed"
    site "$@"
    on "$(primary db2)" 'su postgres -c "psql --quiet"' <<<"create role second login password '$password'"
    app 'create table written (id bigserial primary key); grant all on written, written_id_seq to second'
    if ((scale > 0)); then
        step "loading pgbench's tables"
        pgbaton hosts run /usr/lib/postgresql/17/bin/pgbench --initialize --init-steps=dtGvp --scale="$scale" "$(<"$hosts/printed")" >"$log" 2>&1 ||
            fail "pgbench's tables cannot be loaded"
    fi
}

# Two roles use the printed string. One more client for each host uses only that host's pool.
start_clients() {
    local uri name all
    uri=$(<"$hosts/printed")
    all=("app=$uri" "second=${uri/app:/second:}" "new=$uri")
    for name in db1 db2 db3; do all+=("$name=${uri%%@*}@$(<"$hosts/$name/address"):6432/${uri##*/}"); done
    ((scale == 0)) || all+=("busy=$uri")
    mkdir -p "$clients"
    : >"$clients/running"
    pgbaton hosts run bash "$here/lab/scripts/year-clients.sh" "$clients" "${all[@]}" >"$clients/output" 2>&1 &
    load=$!
    settle
}

stop_clients() {
    rm "$clients/running"
    wait "$load" || :
}

all_write() {
    local name
    for name in app second; do
        tail -n 1 "$clients/$name.log" | awk -v since="$1" '{ exit !($1 == "written" && $3 > since) }' || return
    done
}

# Waits until the cluster is at full strength without alerts, and both roles write.
settle() {
    pgbaton hosts sh db2 pgbaton status --wait 10m >"$log" 2>&1 || fail "the cluster has not recovered by itself, or an alert remains"
    await "both roles write" all_write "$EPOCHSECONDS"
}

# since_job CLIENT...: prints the clients' log lines since the job began, each beginning with the client's last line before it.
since_job() {
    local name
    for name; do tail -n "+$(<"$clients/$name.begin")" "$clients/$name.log"; done
}

longest_gap() {
    local name
    for name; do since_job "$name" | awk '$1 == "written" { if (last) print $3 - last; last = $3 }'; done | sort -g | awk 'END { printf "%.1f", $1 }'
}

count() { since_job "${@:2}" | grep -c "^$1" || :; }

# job TITLE COMMANDS FUNCTION ARGUMENT...: runs one job, and records what the two roles saw.
job() {
    local name began=$SECONDS
    step "$1"
    for name in app second new db1 db2 db3; do wc -l <"$clients/$name.log" >"$clients/$name.begin"; done
    "${@:3}"
    settle
    echo "| $1 | $2 | $(longest_gap app second) s | $(count failed app second) | $(count refused new) | $((SECONDS - began)) s |" | tee -a "$figures" >&2
}

# unnoticed CLIENT...: under pgbaton's own engine, these clients must have had no error.
unnoticed() {
    settle
    [[ $engine == patroni ]] || ! since_job "$@" | grep -v '^written' >"$log" || fail "a client of $* had an error"
}

failovers() { pgbaton hosts sh db2 pgbaton history --json | grep -oi '"kind" *: *"failover"' | wc -l; }

# planned HOST FUNCTION ARGUMENT...: the host must hand over if it has the primary, and the other hosts' clients must not notice.
planned() {
    local before others
    mapfile -t others < <(printf '%s\n' db1 db2 db3 | grep -vx "$1")
    before=$(failovers || :)
    "${@:2}"
    unnoticed "${others[@]}"
    [[ $engine == patroni || $(failovers || :) == "$before" ]] || fail "the planned stop on $1 has caused a failover"
}

reboot_host() { planned "$1" pgbaton hosts reboot "$1"; }

on_primary() {
    local old
    old=$(primary db2)
    planned none must "$old" "$1"
    [[ $(primary db2) != "$old" ]] || fail "$old has not handed over"
}

stop_primary() {
    local old
    old=$(primary db2)
    must "$old" "systemctl stop $unit"
    await "pgbaton reports that $old is down" reports db2 "$old"
    must "$old" "! systemctl is-active $unit"
    planned none must "$old" "systemctl start $unit"
}

stop_with_pg_ctl() {
    must "$1" "su postgres -c '${rewind%/*}/pg_ctl stop --pgdata=$data'"
    await "the unit has ended without a restart" on "$1" "systemctl show --value --property=SubState $unit | grep -xE 'dead|failed'"
    must "$1" "systemctl start $unit"
}

# reports HOST TEXT: succeeds if an alert has this text.
reports() { { pgbaton hosts sh "$1" pgbaton status --json || :; } | python3 -c 'import json, sys; sys.exit(sys.argv[1] not in str(json.load(sys.stdin)["alerts"]))' "$2"; }

has_other_pid() { [[ $(on "$1" "systemctl show --value --property=MainPID $2") != @(0|"$3") ]]; }

# crash HOST UNIT
crash() {
    local pid
    pid=$(on "$1" "systemctl show --value --property=MainPID $2")
    must "$1" "systemctl kill --signal=KILL $2"
    await "$2 is restarted on $1" has_other_pid "$1" "$2" "$pid"
}

# Under Patroni, PostgreSQL has no unit of its own.
crash_postgres() {
    must "$1" "pid=\$(head -n 1 $data/postmaster.pid); kill -KILL \$pid \$(pgrep -P \$pid) || :"
    await "PostgreSQL runs again on $1" on "$1" "su postgres -c 'psql -XAtc select'"
}

crash_under_hold() {
    local old
    old=$(primary db2)
    must "$old" "pgbaton hold --reason maintenance; systemctl kill --signal=KILL $unit"
    await "$old waits for the operator" on "$old" "journalctl --unit=$unit | grep 'is waiting: the cluster is held'"
    must "$old" "systemctl restart $unit; pgbaton release"
}

lose_power() {
    pgbaton hosts kill "$1"
    await "writes resume" all_write $((EPOCHSECONDS + 1))
}

lose_power_briefly() {
    lose_power "$1"
    pgbaton hosts start "$1"
    await "$1 has booted" on "$1" 'systemctl is-active pgbouncer'
}

shut_down_all() {
    local name stopping=()
    for name in db1 db2 db3; do
        pgbaton hosts poweroff "$name" &
        stopping+=($!)
    done
    wait "${stopping[@]}"
    for name in db1 db2 db3; do pgbaton hosts start "$name"; done
    await "writes resume" all_write $((EPOCHSECONDS + 1))
}

on_primary_sql() { on "$(primary db2)" 'su postgres -c "psql -XqAt --set=ON_ERROR_STOP=1"' <<<"$1"; }

has_lost_slot() {
    on_primary_sql "select pg_logical_emit_message(true, '', ''), pg_switch_wal(); checkpoint"
    [[ -n $(on_primary_sql "select 1 from pg_replication_slots where wal_status = 'lost' and slot_name like '%$1'") ]]
}

# The primary is made to keep less WAL, instead of writing a quarter of its disk.
outlast_slot() {
    local inode
    inode=$(on "$1" "stat --format=%i.%W $data/PG_VERSION")
    must "$1" "systemctl stop $unit"
    on_primary_sql "alter system set wal_keep_size = 0; alter system set max_slot_wal_keep_size = '64MB'; select pg_reload_conf()" >"$log"
    await "the slot of $1 is lost" has_lost_slot "$1"
    on_primary_sql 'alter system reset wal_keep_size; alter system reset max_slot_wal_keep_size; select pg_reload_conf()' >"$log"
    must "$1" "systemctl start $unit"
    settle
    [[ $(on "$1" "stat --format=%i.%W $data/PG_VERSION") == "$inode" ]] || fail "$1 was recloned, although the archive has its WAL"
    await "$1 no longer reads the archive" on "$1" "[ -z \"\$(su postgres -c 'psql -XAtc \"show restore_command\"')\" ]"
}

fail_to_rewind() {
    local old
    old=$(primary db2)
    replace_rewind "$old" 'echo need to copy; exit 1'
    must "$old" "systemctl restart $unit; mv $rewind.real $rewind; journalctl --unit=$unit | grep 'recloned; starts as a standby'"
}

select_prepared() {
    pgbaton hosts run /usr/lib/postgresql/17/bin/pgbench --no-vacuum --protocol=prepared --client=20 --transactions=20 --file="$hosts/select.sql" "$(<"$hosts/printed")"
}

change_schema() {
    app 'create table changed as select 1 as one'
    echo 'select * from changed;' >"$hosts/select.sql"
    select_prepared >"$log" 2>&1 || fail "the prepared statement fails"
    app 'alter table changed add two int'
    await "new clients can use the statement" select_prepared
}

# Gives each host a certificate that ends in 60 days.
age_certificates() {
    local name
    sed -n 's/^  authority: "\(.*\)"/\1/; T; s/\\n/\n/gp' "$hosts/pgbaton-secrets.yml" >"$hosts/authority.pem"
    for name in db1 db2 db3; do
        on "$name" 'cd /etc/pgbaton/tls; openssl x509 -x509toreq -copy_extensions copy -in host.crt -key host.key' |
            openssl x509 -req -copy_extensions copy -CA "$hosts/authority.pem" -days 60 >"$hosts/aged.crt" 2>"$log" || fail "no certificate was signed"
        on "$name" "cat >/etc/pgbaton/tls/host.crt; systemctl reload $unit pgbouncer" <"$hosts/aged.crt"
    done
    await "an alert reports the certificates" reports db2 'certificate that expires'
}

renew_certificates() {
    local name port key
    age_certificates
    site
    key=$(sed -n '/BEGIN PRIVATE KEY/{n;n;p}' "$hosts/authority.pem")
    for name in db1 db2 db3; do
        for port in 2379 8081 8432 '5432 -starttls postgres' '6432 -starttls postgres'; do
            await "port $port of $name has a certificate for ten years" on "$name" \
                "openssl s_client -connect $(<"$hosts/$name/address"):$port </dev/null 2>/dev/null | openssl x509 -checkend $((3640 * 86400))"
        done
        ! grep -rlF -e "$key" "$hosts/$name"/upper/{etc,root,var/log,var/lib/pgbaton*} >"$log" || fail "$name has the authority's key"
    done
    unnoticed app second
}

# The host has the primary and Kafka. Its failover can be the third within 15 minutes, which it would not be in a real year.
replace_first_host() {
    local name
    [[ $(primary db2) == db1 ]] || must db2 'pgbaton switchover --to db1'
    settle
    lose_power db1
    must db2 'pgbaton release --ack'
    pgbaton hosts move db1 "$1"
    for name in app second db2 db3; do wc -l <"$clients/$name.log" >"$clients/$name.replacing"; done
    site
    settle
    for name in app second db2 db3; do
        ! tail -n "+$(<"$clients/$name.replacing")" "$clients/$name.log" | grep -v '^written' >"$log" || fail "the replacement has disturbed the client $name"
    done
    await "events reach the new Kafka" on db2 'timeout 30 pgbaton events --since 1h | grep -m 1 db1'
}

verify_writes() {
    stop_clients
    app 'select id from written' | sort >"$hosts/written"
    [[ -z $(awk '$1 == "written" { print $2 }' "$clients"/*.log | sort | comm -23 - "$hosts/written") ]] || fail "an acknowledged write was lost"
}

begin_figures() {
    figures=$here/target/$1.md
    printf '%s\n' '| job | commands | longest write gap | failed statements | failed logins | until full strength |' '| --- | --- | --- | --- | --- | --- |' >"$figures"
}

# The settings of "lab up --busy", which take effect at the next restart.
make_busy() {
    local name
    ((scale > 0)) || return 0
    for name in db1 db2 db3; do
        must "$name" "printf '%s\n' shared_buffers=2GB max_wal_size=8GB checkpoint_timeout=15min >/etc/postgresql/17/main/conf.d/mine.conf; systemctl reload $unit"
    done
    must db2 'pgbaton restart'
}

case_year() {
    local engine=streaming name
    install_for_a_year
    make_busy
    begin_figures year
    start_clients
    for name in db1 db2 db3; do
        job "reboot the host of $([[ $(primary db2) == "$name" ]] && echo the primary || echo a standby)" '`reboot`' reboot_host "$name"
    done
    job 'the primary crashes' none crash "$(primary db2)" "$unit"
    job "the primary's host loses power" none lose_power_briefly "$(primary db2)"
    job 'restart the primary' '`systemctl restart postgresql`' on_primary 'systemctl restart postgresql'
    job 'stop the primary, and start it later' '`systemctl stop`, `start`' stop_primary
    job 'stop a standby with pg_ctl, and start it later' '`pg_ctl stop`, `systemctl start`' stop_with_pg_ctl "$(a_standby)"
    job "update the primary's package" '`apt-get install`' on_primary 'apt-get install --yes --reinstall --allow-change-held-packages postgresql-17'
    job 'a standby crashes' none crash "$(a_standby)" "$unit"
    job 'etcd crashes' none crash "$(primary db2)" etcd
    job 'PgBouncer crashes' none crash db2 pgbouncer
    job 'the primary crashes during a hold' '`systemctl restart`, `pgbaton release`' crash_under_hold
    job 'a standby outlasts its slot' none outlast_slot "$(a_standby)"
    job 'a rewind fails' none fail_to_rewind
    job 'add a column' '`ALTER TABLE`' change_schema
    job 'shut down all hosts, and start them' '`poweroff`' shut_down_all
    verify_writes
}

# The jobs that run the playbook, which takes long while the database is busy.
case_year-site() {
    local engine=streaming
    install_for_a_year
    make_busy
    begin_figures year-site
    start_clients
    job 'renew the certificates' '`site`' renew_certificates
    job 'lose the first host, and replace it at a new address' '`site`' replace_first_host 10.77.1.21
    # The applications get the string that the playbook has just printed.
    stop_clients
    start_clients
    job 'the same, at its old address' '`site`' replace_first_host 10.77.1.21
    verify_writes
}

case_year-patroni() {
    local engine=patroni
    install_for_a_year -e '{"pgbaton_engine": "patroni", "pgbaton_backups": {}}'
    begin_figures year-patroni
    start_clients
    job 'reboot the host of the primary' '`reboot`' reboot_host "$(primary db2)"
    job 'the primary crashes' none crash_postgres "$(primary db2)"
    job "the primary's host loses power" none lose_power_briefly "$(primary db2)"
    verify_writes
}
