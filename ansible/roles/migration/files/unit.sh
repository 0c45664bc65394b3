#!/bin/sh
# unit.sh attach|detach VERSION: starts or stops the unit postgresql@VERSION-main around a server that keeps running.
# Prints "changed" unless the unit was already in that state.
set -eu
version=$2
unit=postgresql@$version-main.service
override=/run/systemd/system/$unit.d/zz-migration.conf

postmaster() { head -n 1 "/var/lib/postgresql/$version/main/postmaster.pid"; }

# Runs a systemctl command while the unit can neither start nor stop a server.
without_server_control() {
    mkdir -p "${override%/*}"
    cp "$0" "$override.sh"
    printf '%s\n' '[Service]' ExecStartPre= ExecStart= "ExecStart=/bin/sh $override.sh enter $version" ExecStop= KillMode=none >"$override"
    systemctl daemon-reload
    systemctl "$1" "$unit"
    echo changed
}

if [ "$1" = enter ]; then
    # This runs inside the unit. The postmaster moves first, so that its new children follow it.
    processes=/sys/fs/cgroup$(sed -n 's/^0:://p' /proc/self/cgroup)/cgroup.procs
    pid=$(postmaster)
    echo "$pid" >"$processes"
    children=$(grep -ls "^PPid:.$pid\$" /proc/[0-9]*/status | cut -d / -f 3)
    for child in $children; do echo "$child" >"$processes" || :; done
    echo "$pid" | install -o postgres -g postgres -m 644 /dev/stdin "/run/postgresql/$version-main.pid"
    exit
fi

trap 'rm -f "$override" "$override.sh"; systemctl daemon-reload' EXIT
if [ "$1" = attach ]; then
    systemctl enable --quiet "$unit"
    if ! systemctl is-active --quiet "$unit" && grep -qsx postgres "/proc/$(postmaster)/comm"; then without_server_control start; fi
else
    systemctl disable --quiet "$unit"
    if systemctl is-active --quiet "$unit"; then without_server_control stop; fi
fi
