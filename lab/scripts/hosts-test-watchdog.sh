# The case of hosts-test.sh for pgpool-II's watchdog.
# shellcheck shell=bash

shared=10.77.0.10
watchdog='{"pgbaton_pgpool": true, "pgbaton_pgpool_watchdog": true, "pgbaton_shared_address": "10.77.0.10/24",
    "pgbaton_kafka_hosts": [], "pgbaton_tls": false}'

holders() {
    local name
    for name in db1 db2 db3; do
        [[ -z $(ip -n "pgbaton-$name" address show to $shared) ]] || echo "$name"
    done
}

one_holder() { [[ $(holders) == db? ]]; }

# Succeeds if all three hosts are watchdog members, only the leader has the shared address, and each pgpool-II uses all nodes in their
# actual roles.
watchdog_whole() {
    local name role
    one_holder || return
    for name in db1 db2 db3; do
        if [[ $name == "$(holders)" ]]; then role=LEADER; else role=STANDBY; fi
        pgbaton hosts sh "$name" sh -ec '
            umask 077
            echo "*:*:pgbaton_pool:$(cat /etc/pgbaton/secrets/pool)" >/root/.pcppass
            pcp="timeout 10 env PCPPASSFILE=/root/.pcppass" login="-w -h 127.0.0.1 -U pgbaton_pool"
            $pcp pcp_watchdog_info $login | grep "^10.77.0.1${1#db}:.* $2 "
            nodes=$($pcp pcp_node_info $login)
            [ "$(echo "$nodes" | grep -cE " (up|waiting) up (primary primary|standby standby) ")" = 3 ]
            journalctl --quiet --unit=pgpool2 --invocation=0 --grep="lifecheck started"' - "$name" "$role" || return
    done
}

# Like write_numbers, but connects through the shared address, and stops when the file "enough" exists. Records each number with the time of
# its acknowledgment.
write_through_address() {
    : >"$hosts/acknowledged"
    # shellcheck disable=SC2016 # expands in the inner shell
    pgbaton hosts run env "PGPASSWORD=$password" bash -c 'for ((number = 1; ; number++)); do
            [[ -d $1 && ! -e $1/enough ]] || exit 0
            psql --no-psqlrc --quiet --command="insert into written (id) values ($number)" "$0" && echo "$number $EPOCHREALTIME"
            sleep 0.1
        done' "host=$shared port=6432 dbname=app user=app connect_timeout=2 tcp_user_timeout=2000 keepalives_idle=1 keepalives_interval=1" \
        "$hosts" >>"$hosts/acknowledged" 2>"$hosts/refused" </dev/null &
    load=$!
    noted=1
    await_writes
}

# Waits for more writes, and prints the client's longest wait and its failed attempts since the previous call.
note_writes() {
    local lines
    await_writes
    lines=$(wc -l <"$hosts/acknowledged")
    step "  $(sed -n "$noted,${lines}p" "$hosts/acknowledged" | awk '
        NR > 1 { failed += $1 - number - 1; if ($2 - at > longest) longest = $2 - at }
        { number = $1; at = $2 }
        END { printf "the client waited at most %.1f s, and %d of its attempts failed", longest, failed }')"
    noted=$lines
}

# Kills a host and restarts it. Its network link goes down first, so that the other hosts see no connections close.
lose_host() {
    ip -n pgbaton-hosts link set "$1" down
    pgbaton hosts kill "$1"
    note_writes
    one_holder || fail "exactly one host must have the shared address; found: $(holders)"
    step "restarting $1"
    ip -n pgbaton-hosts link set "$1" up
    pgbaton hosts start "$1"
    await "the watchdog is healthy" watchdog_whole
    note_writes
}

refused() {
    local words=$1
    shift
    ! pgbaton hosts run ansible-playbook pgbaton.cluster.site --extra-vars "$watchdog" "$@" >"$log" 2>&1 </dev/null || fail "the playbook accepted invalid settings: $*"
    [[ $(grep -c "^fatal: .*pgbaton_pgpool_watchdog needs $words" "$log") == 1 ]] || fail "the playbook did not report exactly once that the watchdog needs $words"
}

# Creates a cluster with a watchdog, and reduces the SCRAM iterations. Each session through pgpool-II logs in to three nodes, which with TLS
# and 4096 iterations would saturate two cores.
make_watchdog() {
    make_cluster --extra-vars "$watchdog"
    {
        echo 'set scram_iterations = 1;'
        sed -nE "s/^  control: (.*)/alter role pgbaton password '\1';/p; s/^  monitor: (.*)/alter role pgbaton_monitor password '\1';/p
            s/^  owner: (.*)/alter role app password '\1';/p" "$hosts/pgbaton-secrets.yml"
    } | pgbaton hosts sh db1 su postgres -c 'psql --no-psqlrc --quiet --set=ON_ERROR_STOP=1'
    await "the watchdog is healthy" watchdog_whole
}

lose_primary_and_leader() {
    local old leader
    write_through_address
    old=$(primary db1)
    step "powering off the primary's host $old; the watchdog leader is $(holders)"
    lose_host "$old"
    [[ $(primary db1) != "$old" ]] || fail "$old is still the primary"
    # The watchdog leader's host may be the primary now, and a second failover requires that the first one is acknowledged.
    pgbaton hosts sh db1 pgbaton release --ack >"$log" 2>&1 || fail "the failover could not be acknowledged"
    leader=$(holders)
    step "powering off the watchdog leader's host $leader; the primary is $(primary db1)"
    lose_host "$leader"
    touch "$hosts/enough"
    wait $load
    client 5432 psql --no-psqlrc --tuples-only --no-align --command='select id from written' | sort >"$hosts/written"
    [[ -z $(cut -d ' ' -f 1 "$hosts/acknowledged" | sort | comm -23 - "$hosts/written") ]] || fail "an acknowledged write was lost"
}

case_watchdog() {
    step "checking that incomplete watchdog settings are rejected"
    refused 'an address' --extra-vars pgbaton_shared_address=
    refused 'pgbaton_pgpool: true' --extra-vars '{"pgbaton_pgpool": false}'
    grep -v '^db3 ' "$hosts/inventory.ini" >"$hosts/two.ini"
    refused 'three hosts' --inventory "$hosts/two.ini"
    make_watchdog
    ! pgbaton hosts run timeout 2 bash -c ': </dev/tcp/10.77.0.11/9000' || fail "the watchdog's port is reachable from outside the cluster"
    step "running the playbook again, which must change nothing"
    playbook site --extra-vars "$watchdog"
    unchanged
    lose_primary_and_leader
    step "removing pgbaton and the watchdog"
    playbook remove
    [[ -z $(holders) ]] || fail "the shared address is still assigned to $(holders)"
    pgbaton hosts run ansible all --module-name=shell \
        --args='! ss -Hlntu | grep -E ":(9000|9694) " && ! grep -r arping /etc/sudoers.d' >"$log" 2>&1 </dev/null || fail "the watchdog's ports or sudo rule were not removed"
    await "PgBouncer accepts a write" sql 'insert into written (id) values (0)'
}
