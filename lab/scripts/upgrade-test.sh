#!/usr/bin/env bash
# upgrade-test.sh CHECKOUT: tests a rolling upgrade of pgbaton. The services of the previous release manage a cluster, and are replaced
# one by one with this checkout's while a client writes. The primary changes while both versions are running, and again at the end. No
# acknowledged write may be lost.
set -euo pipefail
here=$1
# shellcheck source=lab/scripts/common.sh
. "$here/lab/scripts/common.sh"
# shellcheck source=lab/scripts/previous-release.sh
. "$here/lab/scripts/previous-release.sh"
results=$here/target/upgrade
before=$previous_clone
# The new programs are copied into that clone, because its toolbox may not see the rest of this checkout.
after=$before/target/after

older() { "$before/pgbaton" "$@"; }
step() { say "upgrade: $1"; }
fail() {
    say "upgrade: $1"
    exit 1
}
stop_client() { pkill --pgroup 0 -f 'insert into written values' || :; }
end() {
    stop_client
    older lab down >/dev/null 2>&1 || :
    pkill --pgroup 0 -f "$after/" || :
}

# Runs this checkout's pgbaton command in the older version's lab.
newer() {
    older toolbox java --sun-misc-unsafe-memory-access=allow -cp "$after/cli/*:$after/cli/lib/*" io.pgbaton.cli.Main --etcd="$etcd" "$@"
}

# replace INSTANCE: stops a service cleanly, and starts this checkout's version of it with the same settings.
replace() {
    local instance=$1 pid neighbor word log=$results/$1.log words=()
    pid=$(service "$instance")
    # A process of the same lab, whose namespaces the new service joins.
    neighbor=$(pgrep --ns "$pid" --nslist net -x -n etcd)
    while IFS= read -r -d '' word; do
        [[ $word == *aot* || $word == *cds* || $word == -XX:AOT* ]] || words+=("$(sed -E "s|$before/([a-z-]+)/target/quarkus-app|$after/\1|" <<<"$word")")
    done <"/proc/$pid/cmdline"
    : >"$log"
    kill "$pid"
    tail --pid="$pid" -f /dev/null
    nsenter --target "$neighbor" --net --mount --root --wd "${words[@]}" >>"$log" 2>&1 &
    grep -q -m 1 'started in' <(timeout 120 tail -n +1 -f "$log") || fail "$instance did not start: $(tail -n 3 "$log")"
}

# service INSTANCE: prints the process ID of that service in this test's lab.
service() {
    local pid
    for pid in $(pgrep -x java); do
        grep -qsaF -- "$before/" "/proc/$pid/cmdline" || continue
        ! tr '\0' '\n' <"/proc/$pid/cmdline" | grep -qx -- "-Dpgbaton.instance=$1" || echo "$pid"
    done
}

# Waits for 20 more acknowledged writes, which is more than can have been in flight.
await_writes() {
    local enough tries
    enough=$(($(wc -l <"$results/acknowledged") + 20))
    for ((tries = 0; tries < 300; tries++)); do
        (($(wc -l <"$results/acknowledged") < enough)) || return 0
        sleep 0.2
    done
    fail "writes are no longer being acknowledged"
}

# switch_over older|newer: runs a switchover with that version's command. Retries until pgbaton has restarted the previous primary as a
# standby and it is a voter again.
switch_over() {
    local tries
    for ((tries = 0; tries < 60; tries++)); do
        # shellcheck disable=SC2310 # fails until the switchover is possible
        ! "$1" switchover --author upgrade-test >"$results/switchover.log" 2>&1 || return 0
        sleep 1
    done
    fail "the switchover failed: $(tail -n 3 "$results/switchover.log")"
}

primary() { newer status --json | python3 -c 'import json, sys; print(json.load(sys.stdin)["topology"]["primary"])'; }

mkdir -p "$results"
clone_previous_release
rm -rf "$after"
mkdir -p "$after/cli"
for module in health-monitor failover-coordinator pool-configurator; do cp -r "$here/$module/target/quarkus-app" "$after/$module"; done
cp -r "$here"/cli/target/pgbaton-cli-*.jar "$here/cli/target/lib" "$after/cli/"

step "building and starting the lab of $previous_release"
trap end EXIT
older lab up >"$results/lab.log" 2>&1 || fail "the lab of $previous_release did not start: $(tail -n 5 "$results/lab.log")"
connection=$(sed -n 's/.*toolbox psql "\(.*\)"$/\1/p' "$results/lab.log")
connection=${connection/\$(cat */$(cat "$(sed -n 's/.*(cat \(.*\)).*/\1/p' <<<"$connection")")}
etcd=$(tr '\0' '\n' <"/proc/$(service coordinator-1)/cmdline" | sed -n 's/^-Dpgbaton.etcd.endpoints=//p')
older toolbox psql --no-psqlrc --quiet --command='create table written (id bigint primary key)' "$connection"
: >"$results/acknowledged"
# shellcheck disable=SC2016 # expands in the inner shell
older toolbox sh -c 'number=0
    while :; do
        number=$((number + 1))
        psql --no-psqlrc --quiet --command="insert into written values ($number)" "$0" 2>/dev/null && echo $number
    done' "$connection" >"$results/acknowledged" &
await_writes

step "upgrading one service of each kind"
for instance in monitor-a coordinator-1 configurator-1; do replace "$instance"; done
switch_over newer
await_writes
switch_over older
await_writes

step "upgrading the remaining services"
for instance in monitor-b monitor-c coordinator-2 coordinator-3 configurator-2; do replace "$instance"; done
switch_over newer
await_writes
older lab kill "$(primary)"
await_writes

stop_client
older toolbox psql --no-psqlrc --tuples-only --no-align --command='select id from written' "$connection" | sort >"$results/found"
lost=$(sort "$results/acknowledged" | comm -23 - "$results/found" | wc -l)
((lost == 0)) || fail "$lost acknowledged writes were lost"
newer status
step "passed: $(wc -l <"$results/acknowledged") writes were acknowledged, and none was lost"
