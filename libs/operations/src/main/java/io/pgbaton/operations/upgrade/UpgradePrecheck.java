package io.pgbaton.operations.upgrade;

/**
 * The pre-flight checks of a major upgrade. Each finds something that cannot be fully migrated
 * while clients write. The new cluster begins as a copy, and later changes arrive by logical
 * replication, which carries only table rows.
 */
public enum UpgradePrecheck {
    NOT_LOGICAL(
            Scope.CLUSTER,
            Weight.REFUSES,
            "wal_level is too low",
            "set wal_level = logical in each node's postgresql.conf, then: pgbaton restart",
            "select setting from pg_settings where name = 'wal_level' and setting <> 'logical'"),

    /**
     * Too few replication slots. One is needed for each database, and one for copying the data.
     * After a rolled-back switch, the standbys get new slots while they still use their old ones.
     */
    FEW_SLOTS(
            Scope.CLUSTER,
            Weight.REFUSES,
            "too few replication slots for the upgrade",
            "raise the setting on each node and in the new version's configuration, then: pgbaton restart",
            """
            select format('max_replication_slots is %s, %s are needed', most, needed)
              from (select greatest((select count(*) from pg_stat_replication
                                      where state <> 'backup' and application_name !~ '^pgbaton'),
                                    (select count(distinct substring(slot_name from '^pgbaton_[0-9]+_(.*)'))
                                       from pg_replication_slots))) s (standbys),
                   lateral (select current_setting('max_replication_slots')::int,
                                   (select count from carried) + greatest(2 * standbys, 1)
                                     + (select count(*) from pg_replication_slots
                                         where slot_name !~ '^pgbaton_([0-9]+|upgrade|back)_' and not temporary)) x (most, needed)
             where most < needed\
            """),

    FEW_SENDERS(
            Scope.CLUSTER,
            Weight.REFUSES,
            "too few WAL senders for the upgrade",
            "raise the setting on each node and in the new version's configuration, then: pgbaton restart",
            """
            select format('max_wal_senders is %s, %s are needed', most, needed)
              from (select current_setting('max_wal_senders')::int as most,
                           (select count(*) from pg_stat_replication where application_name !~ '^pgbaton')
                             + (select count from carried) + 2 as needed) x
             where most < needed\
            """),

    /**
     * Too few logical replication workers. The inactive side, whichever it is, needs one for each
     * database.
     */
    FEW_WORKERS(
            Scope.CLUSTER,
            Weight.REFUSES,
            "too few workers for logical replication from the other version",
            "raise the setting on each node and in the new version's configuration, then: pgbaton restart",
            """
            select format('%s is %s, %s are needed', name, setting, needed)
              from pg_settings,
                   (select count(*) from pg_database where datallowconn and not datistemplate) d (databases),
                   lateral (select databases + case name when 'max_worker_processes' then 1 else 0 end) n (needed)
             where name in ('max_logical_replication_workers', 'max_worker_processes', 'max_active_replication_origins')
               and setting::int < needed\
            """),

    /**
     * Another application's logical slot. Its consumer would miss the changes between its last read
     * and the creation of its new slot.
     */
    LOGICAL_SLOT(
            Scope.CLUSTER,
            Weight.REFUSES,
            "logical slots of other applications, which are not migrated",
            "stop the slot's consumer, and drop the slot: select pg_drop_replication_slot('NAME')",
            """
            select slot_name || ' of database ' || database from pg_replication_slots
             where slot_type = 'logical' and not temporary
               and slot_name !~ '^pgbaton_(upgrade|back)_'\
            """),

    /** An open prepared transaction. No logical slot can be created until it ends. */
    PREPARED_TRANSACTION(
            Scope.CLUSTER,
            Weight.REFUSES,
            "prepared transactions are open",
            "end each in its database: commit prepared 'NAME', or rollback prepared 'NAME'",
            "select gid || ' of database ' || database from pg_prepared_xacts"),

    /**
     * A replication origin. Changes written under an origin count as replicated, and are not
     * forwarded.
     */
    ORIGIN(
            Scope.CLUSTER,
            Weight.REFUSES,
            "replication origins of other applications, whose changes would not be replicated",
            "stop the program that uses the origin (such as pglogical or pgcopydb), then: select pg_replication_origin_drop('NAME')",
            "select roname from pg_replication_origin where roname !~ '^pg_[0-9_]+$'"),

    TABLESPACE(
            Scope.CLUSTER,
            Weight.REFUSES,
            "tablespaces",
            "move its contents: alter table all in tablespace NAME set tablespace pg_default; then drop the tablespace",
            "select spcname from pg_tablespace where spcname not in ('pg_default', 'pg_global')"),

    CLOSED_DATABASE(
            Scope.CLUSTER,
            Weight.REFUSES,
            "databases that do not allow connections",
            "alter database NAME with allow_connections true, or drop it",
            """
            select datname from pg_database
             where datname <> 'template0' and (not datallowconn or datconnlimit = -2)\
            """),

    /**
     * A limit on the WAL that slots retain. The upgrade's slots need WAL for as long as the new
     * cluster lags behind.
     */
    LIMITED_SLOTS(
            Scope.CLUSTER,
            Weight.TELLS,
            "max_slot_wal_keep_size",
            "if replication to the new servers lags by more than this, they must be rebuilt",
            """
            select current_setting(name) from pg_settings
             where name = 'max_slot_wal_keep_size' and setting <> '-1'\
            """),

    UNSEEN(
            Scope.DATABASE,
            Weight.REFUSES,
            "cannot be checked",
            "allow the control role to connect (pg_hba.conf and the CONNECT privilege)",
            ""),

    UNSEEN_TEMPLATE(
            Scope.DATABASE,
            Weight.TELLS,
            "a template database that cannot be checked",
            "allow the control role to connect (pg_hba.conf and the CONNECT privilege), or accept its contents with --agree at each switch",
            ""),

    /**
     * Missing upgrade functions. Without them the control role, which owns no tables, cannot
     * publish any.
     */
    NO_FUNCTIONS(
            Scope.DATABASE,
            Weight.REFUSES,
            "the functions that pgbaton needs to publish and compare tables are missing or outdated",
            "run on the primary's host: pgbaton major-upgrade grants | psql (as the superuser)",
            "select 'pgbaton_upgrade.publish' where (pg_get_viewdef(to_regclass('pgbaton_upgrade.tables')) like '%relispopulated%') is not true"),

    /**
     * A table without a replica identity. Once it is published, updates to it fail on the active
     * server.
     */
    NO_KEY(
            Scope.DATABASE,
            Weight.REFUSES,
            "tables without a primary key or replica identity",
            "add a primary key that is not deferrable; or, if few rows change: alter table NAME replica identity full",
            """
            select name from tables t
             where kind = 'r' and kept = 'p' and identity <> 'f'
               and not exists (select from pg_index i
                                where i.indrelid = t.oid and i.indisvalid and i.indimmediate
                                  and case identity when 'd' then i.indisprimary
                                                    when 'i' then i.indisreplident
                                                    else false end)\
            """),

    /**
     * A column without an equality operator under {@code REPLICA IDENTITY FULL}, which locates a
     * row by comparing all its columns.
     */
    NO_EQUALITY(
            Scope.DATABASE,
            Weight.REFUSES,
            "replica identity full on columns without an equality operator",
            "add a primary key, then: alter table NAME replica identity default",
            """
            select name || '.' || quote_ident(a.attname)
              from tables t
              join pg_attribute a on a.attrelid = t.oid and a.attnum > 0 and not a.attisdropped
              join pg_type y on y.oid = a.atttypid
              join pg_type b on b.typtype = 'b' and b.oid = case when y.typtype = 'd' then y.typbasetype
                                                                 when y.typcategory = 'A' then y.typelem
                                                                 else y.oid end
             where kind = 'r' and kept = 'p' and identity = 'f'
               and not exists (select from pg_opclass o
                                 join pg_am m on m.oid = o.opcmethod and m.amname in ('btree', 'hash')
                                where o.opcdefault
                                  and (o.opcintype = b.oid
                                       or exists (select from pg_cast
                                                   where castsource = b.oid and casttarget = o.opcintype
                                                     and castmethod = 'b' and castcontext = 'i')))\
            """),

    /**
     * A generated column in the replica identity. Version 18 rejects every update of such a table
     * once it is published.
     */
    GENERATED_KEY(
            Scope.DATABASE,
            Weight.REFUSES,
            "generated columns in the replica identity",
            "add a unique index on other columns that are not null, then: alter table NAME replica identity using index INDEX",
            """
            select name || '.' || quote_ident(a.attname)
              from tables t
              join pg_attribute a on a.attrelid = t.oid and a.attgenerated <> '' and not a.attisdropped
             where kind = 'r' and kept = 'p'
               and (identity = 'f'
                    or exists (select from pg_index i
                                where i.indrelid = t.oid and a.attnum = any(i.indkey)
                                  and case identity when 'd' then i.indisprimary else i.indisreplident end))\
            """),

    LARGE_OBJECT(
            Scope.DATABASE,
            Weight.REFUSES,
            "large objects, whose changes would not be replicated",
            "store the data in bytea columns; vacuumlo removes unreferenced large objects",
            "select count(*) || ' of them' from pg_largeobject_metadata having count(*) > 0"),

    SUBSCRIPTION(
            Scope.DATABASE,
            Weight.REFUSES,
            "subscriptions, whose incoming rows would not be replicated",
            "drop subscription NAME; subscribe again afterwards",
            """
            select subname from pg_subscription
             where subdbid = (select oid from pg_database where datname = current_database())
               and subname !~ '^pgbaton_(upgrade|back)$'\
            """),

    /**
     * A trigger or rule that also fires on replicated rows. Its effects are replicated too, so they
     * would be applied twice.
     */
    FIRES_ALWAYS(
            Scope.DATABASE,
            Weight.REFUSES,
            "triggers and rules that would fire a second time on replicated rows",
            "until the upgrade is finished: alter table NAME enable trigger NAME (or: enable rule NAME)",
            """
            select quote_ident(g.tgname) || ' on ' || name from tables t join pg_trigger g on g.tgrelid = t.oid
             where not g.tgisinternal and g.tgenabled in ('A', 'R')
            union all
            select quote_ident(r.rulename) || ' on ' || name from tables t join pg_rewrite r on r.ev_class = t.oid
             where r.ev_enabled in ('A', 'R')\
            """),

    /**
     * A stored {@code tsvector} column. Version 18 processes text for full text search with the
     * database's own collation provider; earlier versions use the C library.
     */
    STORED_WORDS(
            Scope.DATABASE,
            Weight.TELLS,
            "stored tsvector values, which version 18 would compute differently",
            "they block the switchover until you accept them; recompute them afterwards",
            """
            select name || '.' || quote_ident(a.attname)
              from tables t
              join pg_attribute a on a.attrelid = t.oid and a.atttypid = 'tsvector'::regtype and not a.attisdropped
              join pg_database on datname = current_database() and datlocprovider <> 'c'
             where kind in ('r', 'm') and current_setting('server_version_num')::int < 180000\
            """),

    UNLOGGED(
            Scope.DATABASE,
            Weight.TELLS,
            "unlogged tables",
            "their rows are not replicated, and block each switch until both sides have the same, or you accept the difference",
            "select name from tables where kind = 'r' and kept = 'u'"),

    MATERIALIZED(
            Scope.DATABASE,
            Weight.TELLS,
            "materialized views",
            "a refresh is not replicated, and blocks the switch until you repeat it on the inactive side, or accept the difference",
            "select name from tables where kind = 'm'"),

    EXTENSION(
            Scope.DATABASE,
            Weight.TELLS,
            "extensions",
            "each must be installed for the new version on every host",
            """
            select extname || ' ' || extversion from pg_extension
             where extname <> 'plpgsql' and extnamespace is distinct from to_regnamespace('pgbaton_dblink')\
            """),

    /** The default was doubled in version 19, so only an explicit value needs a change. */
    LOCK_TABLE(
            Scope.CLUSTER,
            Weight.TELLS,
            "an explicit size of the lock table",
            "from version 19 on, the same number of locks needs twice this value",
            """
            select 'max_locks_per_transaction is ' || setting from pg_settings
             where name = 'max_locks_per_transaction' and source <> 'default' and current_setting('server_version_num')::int < 190000\
            """),

    EXTENSION_DATA(
            Scope.DATABASE,
            Weight.TELLS,
            "extension tables without a primary key",
            "changes to them during the upgrade are not replicated, and block the switchover",
            """
            select c.oid::regclass::text
              from pg_depend d join pg_class c on c.oid = d.objid and c.relkind = 'r' and c.relpersistence = 'p'
             where d.classid = 'pg_class'::regclass and d.deptype = 'e' and c.relnamespace <> 'pg_catalog'::regnamespace
               and not exists (select from pg_index where indrelid = c.oid and indisprimary and indimmediate)\
            """),

    /** A column that stores transaction IDs, which are higher on the new version. */
    TRANSACTION_NUMBERS(
            Scope.DATABASE,
            Weight.TELLS,
            "columns with transaction IDs (xid8)",
            "transaction IDs are lower again after a switchback, so a consumer that resumes from the last ID it saw misses rows",
            """
            select name || '.' || quote_ident(a.attname)
              from tables t
              join pg_attribute a on a.attrelid = t.oid and a.atttypid = 'xid8'::regtype and not a.attisdropped
             where kind = 'r'\
            """);

    /**
     * Selects the application's tables and views. Temporary ones are excluded, because they belong
     * to sessions and are never copied.
     */
    private static final String TABLES =
            """
            with tables as (
              select c.oid, c.relkind as kind, c.relpersistence as kept, c.relreplident as identity,
                     format('%I.%I', n.nspname, c.relname) as name
                from pg_class c join pg_namespace n on n.oid = c.relnamespace
               where c.relkind in ('r', 'p', 'v', 'm') and c.relpersistence <> 't'
                 and n.nspname !~ '^(pg_|(information_schema|pgbaton(_upgrade|_template)?)$)'
                 and not exists (select from pg_depend d
                                  where d.classid = 'pg_class'::regclass and d.objid = c.oid
                                    and d.deptype = 'e'))
            """;

    /**
     * Counts the databases that the upgrade migrates. A database created after the start is not
     * migrated.
     */
    private static final String MIGRATED_DATABASES =
            """
            with carried (count) as (
              select coalesce(nullif(count(distinct database), 0), (select count(*) from pg_database where not datistemplate))
                from pg_replication_slots where slot_name ~ '^pgbaton_(upgrade|back)_[0-9]+$')
            """;

    /** Where a check's query runs. */
    enum Scope {
        /** In one database, for the whole cluster. */
        CLUSTER,
        /** In each database. */
        DATABASE
    }

    private enum Weight {
        REFUSES,
        TELLS
    }

    private final Scope scope;
    private final Weight weight;
    private final String what;
    private final String advice;
    private final String names;

    /**
     * Creates a check.
     *
     * @param names a query for the names of the affected objects; empty if the condition is
     *     detected elsewhere
     */
    UpgradePrecheck(Scope scope, Weight weight, String what, String advice, String names) {
        this.scope = scope;
        this.weight = weight;
        this.what = what;
        this.advice = advice;
        this.names = names;
    }

    /** Returns whether this finding blocks the upgrade, as opposed to being informational. */
    public boolean blocksUpgrade() {
        return weight == Weight.REFUSES;
    }

    /** Returns a short description of the finding, for the report. */
    public String summary() {
        return what;
    }

    /** Returns the remedy, or the consequence if there is nothing to fix. */
    public String advice() {
        return advice;
    }

    /** Returns whether this check has a query to run in the given scope. */
    boolean hasQueryFor(Scope where) {
        return scope == where && !names.isEmpty();
    }

    /** Returns the check's query, which yields one row with the name of each affected object. */
    String query() {
        return (names.contains("tables t") || names.contains("from tables") ? TABLES : "")
                + (names.contains("from carried") ? MIGRATED_DATABASES : "")
                + "select name from ("
                + names
                + ") found (name) order by 1";
    }
}
