#!/usr/bin/env bash
# record-aot.sh command|services HOME TREES LAUNCHER OUTPUT: starts the pgbaton command or each service once, and records its AOT cache (JEP
# 514). A cache halves the CPU time of later starts, but is valid only for the same JVM, and for the same jars with the same paths and
# modification times.
#
# HOME is the directory in which pgbaton will be installed. TREES is a colon-separated list of the file trees that will be installed, and
# the caches are written to the tree OUTPUT. LAUNCHER is the script that starts the command or a service.
# Must be started in new network and mount namespaces. In a container that already has the files in HOME, TREES is empty.
set -euo pipefail
kind=$1 home=$2 trees=$3 launcher=$4 output=$5
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

say() { printf 'pgbaton: %s\n' "$*" >&2; }

# fail WHAT LOG
fail() {
    say "cannot record an AOT cache: $1"
    grep -vE 'AOT|JAVA_TOOL' "$2" | tail -n 5 >&2 || :
    exit 1
}

mount_home() {
    ip link set lo up
    # /opt belongs to this machine, not to the toolbox, and must not be changed.
    [[ $home != /opt/* ]] || mount -t tmpfs none /opt
    mkdir -p "$home"
    mount -t overlay overlay -o "ro,lowerdir=${trees//:/$home:}$home" "$home"
}

# Starts a service and shuts it down cleanly, which makes its JVM write the AOT cache.
record_service() {
    local name=$1 log=$scratch/$1.log own=() pid
    say "recording the AOT cache of $name, which speeds up its start"
    [[ $name != health-monitor ]] || own=(-Dpgbaton.vantage=a)
    # Create the log first: tail may otherwise run before the background shell has created it.
    : >"$log"
    PGBATON_JAVA_OPTIONS="-XX:AOTCacheOutput=$scratch/$name.aot" "$launcher" "$name" \
        -Dpgbaton.etcd.endpoints=http://127.0.0.1:2379 -Dquarkus.http.host=127.0.0.1 "${own[@]+"${own[@]}"}" >"$log" 2>&1 &
    pid=$!
    grep -q -m 1 'started in' <(timeout 180 tail --pid=$pid -n +1 -f "$log") || fail "$name did not start" "$log"
    kill $pid
    wait $pid || [[ $? == 143 ]]
    install -D -m 644 "$scratch/$name.aot" "$output$home/services/$name/pgbaton.aot"
}

# Starts an etcd that requires TLS, so that the command's cache includes the classes for TLS and for reading a cluster.
start_etcd() {
    local certificate=$scratch/tls.crt key=$scratch/tls.key
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=localhost -addext subjectAltName=DNS:localhost \
        -keyout "$key" -out "$certificate" 2>/dev/null
    export PGBATON_ETCD=https://localhost:2379
    export PGBATON_ETCD_TLS_AUTHORITY=$certificate PGBATON_ETCD_TLS_CERTIFICATE=$certificate PGBATON_ETCD_TLS_KEY=$key
    etcd --data-dir="$scratch/etcd" --unsafe-no-fsync --listen-client-urls=https://127.0.0.1:2379 --advertise-client-urls=$PGBATON_ETCD \
        --cert-file="$certificate" --key-file="$key" --trusted-ca-file="$certificate" --client-cert-auth >"$scratch/etcd.log" 2>&1 &
    # shellcheck disable=SC2064 # $! must expand now
    trap "kill $!; wait; rm -rf '$scratch'" EXIT
    etcdctl --endpoints=$PGBATON_ETCD --cacert="$certificate" --cert="$certificate" --key="$key" --dial-timeout=2m --command-timeout=2m \
        endpoint health >/dev/null 2>&1 || fail "etcd did not start" "$scratch/etcd.log"
}

# Records 'node prepare', because PostgreSQL cannot start until that command has finished.
record_command() {
    local log=$scratch/command.log
    say "recording the AOT cache of the pgbaton command"
    start_etcd
    export XDG_CACHE_HOME=$scratch/cache
    cat >"$scratch/cluster.yaml" <<YAML
apiVersion: pgbaton.io/v1
kind: Cluster
metadata: { name: main }
spec:
  engine: streaming
  nodes: [{ name: a, host: 127.0.0.2 }, { name: b, host: 127.0.0.3 }, { name: c, host: 127.0.0.4 }]
  credentials:
    control: { user: pgbaton, passwordFile: $scratch/password }
    monitor: { user: pgbaton_monitor, passwordFile: $scratch/password }
    replication: { user: pgbaton_repl, passFile: $scratch/pgpass }
  failover: { vantages: [a, b, c] }
YAML
    # The checks run this at a low priority, where loading the classes for TLS can take longer than the command waits for etcd.
    local deadline=$((SECONDS + 180))
    until "$launcher" apply --file="$scratch/cluster.yaml" --wait=0s >"$log" 2>&1; do
        { ((SECONDS < deadline)) && grep -q unreachable "$log"; } || fail "the command could not declare a cluster" "$log"
    done
    # Status 3 means that the data directory is empty and the cluster has no primary yet.
    PGBATON_JAVA_OPTIONS="-XX:AOTCacheOutput=$scratch/command.aot" timeout 180 "$launcher" node prepare --node=a --data="$scratch/data" \
        >"$log" 2>&1 || [[ $? == 3 ]] || fail "'node prepare' failed" "$log"
    install -D -m 644 "$scratch/command.aot" "$output$home/cli/pgbaton.aot"
}

[[ -z $trees ]] || mount_home
if [[ $kind == command ]]; then
    record_command
else
    # A native executable has no JVM, and needs no AOT cache.
    for jar in "$home"/services/*/quarkus-run.jar; do
        [[ ! -e $jar ]] || record_service "$(basename "${jar%/*}")"
    done
fi
