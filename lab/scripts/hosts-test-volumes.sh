# The case of hosts-test.sh for rewinds and clones of data directories that administrators have arranged in their own way.
# shellcheck shell=bash
# shellcheck disable=SC2016 # the scripts expand on the hosts

data=/var/lib/postgresql/17/main
rewind=/usr/lib/postgresql/17/bin/pg_rewind

# on HOST SCRIPT: runs a script as root in the host's data directory, or above it while it is moved aside.
on() { pgbaton hosts sh "$1" sh -ec "cd $data 2>/dev/null || cd $data/.. 2>/dev/null || cd /; $2"; }

# Moves the WAL to the root of a volume, and adds files that pg_rewind cannot overwrite.
arrange() {
    on "$1" '
        systemctl stop postgresql@17-main
        rm -rf log keys root.key
        mv pg_wal /srv/wal
        ln -s /srv/wal pg_wal
        install -d -m 700 /srv/wal/lost+found
        install -d -o postgres /srv/wal/walg_data keys
        hostname | install -o postgres -m 400 /dev/stdin keys/server.key
        chmod 500 keys
        hostname | install -g postgres -m 640 /dev/stdin root.key
        ln -s /var/log/postgresql log
        systemctl start postgresql@17-main' >"$log" 2>&1 || fail "$1 could not be arranged"
    await "both standbys stream" two_standbys
}

own_files() { on "$1" 'stat --format="%N %U %a" log root.key keys/server.key; readlink pg_wal pg_tblspc/*; cat root.key keys/server.key'; }

history_has() {
    local epoch
    epoch=$(on db1 'pgbaton status --json' | python3 -c 'import json, sys; print(json.load(sys.stdin)["topology"]["epoch"])')
    on db1 "pgbaton history $epoch" | grep "$1"
}

# has_rejoined HOST HOW
has_rejoined() {
    await "both standbys stream" two_standbys
    await "$1 is $2" history_has "$1, $2"
    [[ $(own_files "$1") == "$(<"$hosts/$1.files")" ]] || fail "the files of $1 have changed: $(own_files "$1" | diff "$hosts/$1.files" -)"
    [[ $(on "$1" "su postgres -c \"psql -XAt app -c 'select count(*) from pg_replication_slots' -c 'select count(*) from spaced'\"" | xargs) == '0 1000' ]] ||
        fail "$1 has kept a slot, or lacks the rows in the tablespace"
}

# replace_rewind HOST SCRIPT: the script can run the real program as $0.real.
replace_rewind() { on "$1" "[ -e $rewind.real ] || mv $rewind $rewind.real; install /dev/stdin $rewind" <<<"#!/bin/sh"$'\n'"$2"; }

case_volumes() {
    local few='{"pgbaton_backups": {}, "pgbaton_shared_address": "", "pgbaton_kafka_hosts": []}' name
    make_cluster
    step "moving the WAL and a tablespace to the roots of volumes, and adding read-only files and links"
    for name in db1 db2 db3; do on "$name" 'install -d -o postgres /srv/space; install -d -m 700 /srv/space/lost+found'; done
    as_superuser "create tablespace space owner app location '/srv/space'"
    sql 'create table spaced tablespace space as select generate_series(1, 1000)'
    arrange db2
    arrange db3
    await "a switchover succeeds" on db1 'pgbaton switchover --to db2'
    await "both standbys stream" two_standbys
    arrange db1
    for name in db1 db2 db3; do own_files "$name" >"$hosts/$name.files"; done

    step "stopping the old primary's unit while pg_rewind runs"
    replace_rewind db2 'touch /tmp/rewinding
        until [ "$(systemctl is-active postgresql@17-main)" = deactivating ]; do sleep 0.1; done
        exec "$0.real" "$@"'
    await "a switchover succeeds" on db1 'pgbaton switchover --to db3'
    await "db2 is rewinding" on db2 'test -e /tmp/rewinding'
    on db2 "systemctl stop postgresql@17-main; mv $rewind.real $rewind; systemctl start postgresql@17-main" >"$log" 2>&1 || fail "db2 does not start"
    has_rejoined db2 rewound

    step "recloning an old primary whose rewind fails, first with a tablespace that it cannot write"
    replace_rewind db3 'echo need to copy; exit 1'
    on db3 'install -d -m 700 /srv/wal/lost+found /srv/wal/lost+found/1 /srv/space/lost+found /srv/space/lost+found/1; chown root /srv/space'
    await "a switchover succeeds" on db1 'pgbaton switchover --to db1'
    await "the clone is refused" on db3 "journalctl --unit=postgresql@17-main | grep 'cannot write to /srv/space'"
    on db3 "test -e $data.pgbaton-work/PG_VERSION; chown postgres /srv/space" >"$log" 2>&1 || fail "the data was deleted before the clone was refused"
    has_rejoined db3 recloned
}
