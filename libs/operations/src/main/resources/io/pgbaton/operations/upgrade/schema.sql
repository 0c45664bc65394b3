-- Installs the objects that a major upgrade needs (docs/operate/major-upgrade.md). Run this script as a superuser on the primary; the
-- standbys get the objects by replication. It is safe to run again. pgbaton drops the schema when the upgrade ends.

create schema if not exists pgbaton_upgrade authorization ${control};
