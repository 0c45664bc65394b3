-- What another major version takes (docs/major-upgrade.md). Run it as a superuser on the primary; it replicates. It can be
-- run again. When the upgrade is over, pgbaton drops the schema.

create schema if not exists pgbaton_upgrade authorization ${control};
