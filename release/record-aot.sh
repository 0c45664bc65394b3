#!/usr/bin/env bash
# record-aot.sh COMMAND SERVICES SERVICE...: starts the packaged command and each packaged service once, and adds the recorded AOT caches (JEP
# 514) to the packages. A cache halves the CPU time of later starts, but is valid only for the same jars at the same paths.
# Must be started in new network and mount namespaces.
set -euo pipefail
command=$1 services=$2
shift 2
home=/usr/lib/pgbaton
learned=$(mktemp -d)
trap 'rm -rf "$learned"' EXIT

ip link set lo up
mkdir -p "$home"
mount -t overlay overlay -o "ro,lowerdir=$services/usr/lib/pgbaton:$command/usr/lib/pgbaton" "$home"

say() { printf 'pgbaton: packages: %s\n' "$*" >&2; }

# Starts a service and shuts it down cleanly, which makes its JVM write the AOT cache.
service() {
    local name=$1 log=$learned/$1.log own=() pid
    [[ $name != health-monitor ]] || own=(-Dpgbaton.vantage=a)
    # Create the log first: tail may otherwise run before the background shell has created it.
    : >"$log"
    PGBATON_JAVA_OPTIONS="-XX:AOTCacheOutput=$learned/$name.aot" "$home/service" "$name" \
        -Dpgbaton.etcd.endpoints=http://127.0.0.1:2379 -Dquarkus.http.host=127.0.0.1 "${own[@]+"${own[@]}"}" >"$log" 2>&1 &
    pid=$!
    grep -q -m 1 'started in' <(timeout 180 tail --pid=$pid -n +1 -f "$log") || {
        grep -vE "AOT|JAVA_TOOL" "$log" | tail -n 5 >&2 || :
        exit 1
    }
    kill $pid
    wait $pid || [[ $? == 143 ]]
    mv "$learned/$name.aot" "$services/usr/lib/pgbaton/services/$name/pgbaton.aot"
}

for name in "$@"; do
    # A native executable has no JVM, and needs no AOT cache.
    [[ -e $home/services/$name/quarkus-run.jar ]] || continue
    say "recording the AOT cache of $name, which speeds up its start"
    service "$name"
done

say "recording the AOT cache of the pgbaton command"
mkdir "$learned/data"
# etcd is unreachable here, so the command waits until the timeout stops it.
PGBATON_JAVA_OPTIONS="-XX:AOTCacheOutput=$learned/command.aot" PGBATON_ETCD=127.0.0.1:2379 \
    timeout 15 "$command/usr/bin/pgbaton" --cluster=main node prepare --node=a --data="$learned/data" 2>/dev/null || [[ $? == 124 ]]
mv "$learned/command.aot" "$command/usr/lib/pgbaton/cli/pgbaton.aot"
