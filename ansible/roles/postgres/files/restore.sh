#!/bin/sh
# restore.sh DATA PROGRAMS [OPTION...]: restores the repository's backup as DATA.restored, the data of a cluster that pgbaton can adopt.
data=$1 programs=$2
shift 2
copy=$data.restoring
# A directory without the restore's marker file was left by a run that failed in one of the later steps.
[ -e "$copy/pgbaton-restored" ] || [ -e "$copy.tablespaces/pgbaton-unpacking" ] || rm -rf "$copy" "$copy.tablespaces"
install -d -o postgres -g postgres "${data%/*}"
pgbaton pod-restore --file /etc/pgbaton/restore.yaml --to "$copy" --continue-archive "$@"

# Remove the state of the lost cluster, but keep the parameters that were set with ALTER SYSTEM.
sed -i -E '/^(pgbaton\.|(primary_conninfo|primary_slot_name|restore_command|synchronous_standby_names|synchronized_standby_slots|default_transaction_read_only) )/d' \
    "$copy/postgresql.auto.conf"
# Without its comment on the schema, the playbook sets the passwords of its roles, as it does in a new database.
echo 'truncate pgbaton.epoch, pgbaton.heartbeat; comment on schema pgbaton is null' |
    runuser -u postgres -- "$programs/postgres" --single -D "$copy" -c config_file=/dev/null -c exit_on_error=on \
        -c shared_preload_libraries= -c max_prepared_transactions="$(find "$copy/pg_twophase" | wc -l)" postgres >/dev/null
mv --no-target-directory "$copy" "$data.restored"
rm /etc/pgbaton/restore.yaml
