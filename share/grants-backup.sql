-- Additional grants for clusters with spec.backup. Run this script once, as a superuser, in the database
-- "postgres" on the primary. The grants replicate to the standbys. Replace ${control} with the control role
-- of the cluster file.

grant alter system on parameter pgbaton.archive to ${control};
grant execute on function pg_switch_wal() to ${control};

-- Optional. Without it, the first backup after a failover waits several minutes for a checkpoint.
grant pg_checkpoint to ${control};
