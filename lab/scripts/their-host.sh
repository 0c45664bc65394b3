#!/bin/sh
# their-host.sh NUMBER LEADER: runs on a booted host, and makes it a node of a typical existing cluster for pgbaton to take over. Node 1 is
# the primary; the others are cloned from it. LEADER is "repmgr", or "nobody" for a cluster with manual failover.
set -e
number=$1 leader=$2
data=/var/lib/postgresql/17/main
settings=/etc/postgresql/17/main
programs='postgresql-17'
repmgr() { su postgres -c "PATH=/usr/lib/postgresql/17/bin:\$PATH repmgr -f /etc/repmgr.conf $*"; }

echo 'deb [trusted=yes] file:/srv/packages ./' >/etc/apt/sources.list.d/packages.list
apt-get update -q
if [ "$leader" = repmgr ]; then programs="$programs repmgr postgresql-17-repmgr"; fi
# shellcheck disable=SC2086 # word splitting is intended
DEBIAN_FRONTEND=noninteractive apt-get install -qy --no-install-recommends $programs

cat >"$settings/conf.d/own.conf" <<'CONF'
listen_addresses = '*'
wal_log_hints = on
CONF
cat >>"$settings/pg_hba.conf" <<'HBA'
host  repmgr,replication  repmgr  samenet  trust
host  all                 all     samenet  scram-sha-256
HBA

if [ "$leader" = repmgr ]; then
    echo "shared_preload_libraries = 'repmgr'" >>"$settings/conf.d/own.conf"
    cat >/etc/repmgr.conf <<CONF
node_id = $number
node_name = 'node$number'
conninfo = 'host=10.77.0.1$number user=repmgr dbname=repmgr connect_timeout=2'
data_directory = '$data'
pg_bindir = '/usr/lib/postgresql/17/bin'
failover = automatic
promote_command = 'repmgr standby promote -f /etc/repmgr.conf'
follow_command = 'repmgr standby follow -f /etc/repmgr.conf --upstream-node-id=%n'
CONF
    printf 'REPMGRD_ENABLED=yes\nREPMGRD_CONF=/etc/repmgr.conf\n' >/etc/default/repmgrd
fi

if [ "$number" = 1 ]; then
    systemctl restart postgresql@17-main
    su postgres -c 'createuser --superuser repmgr; createdb --owner=repmgr repmgr'
    if [ "$leader" = repmgr ]; then repmgr primary register; fi
else
    systemctl stop postgresql@17-main
    rm -r "$data"
    if [ "$leader" = repmgr ]; then
        repmgr -h 10.77.0.11 -U repmgr -d repmgr standby clone
    else
        su postgres -c "pg_basebackup --host=10.77.0.11 --username=repmgr --pgdata=$data --write-recovery-conf --checkpoint=fast"
    fi
    systemctl start postgresql@17-main
    if [ "$leader" = repmgr ]; then repmgr standby register; fi
fi
if [ "$leader" = repmgr ]; then systemctl restart repmgrd; fi
