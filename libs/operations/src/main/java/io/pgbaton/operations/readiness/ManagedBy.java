package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.Objects;

/**
 * The program that manages a cluster's servers. The readiness rules are shared, but their remedies
 * use that program's commands.
 */
public enum ManagedBy {
    /**
     * pgbaton, which changes the nodes through its own roles. Additional rules check those roles.
     */
    PGBATON,
    PATRONI,
    /** Any other failover manager, or none. */
    OTHERS;

    /** Returns advice on changing a setting on a node, without the reload or restart. */
    String setAdvice(String name, String value) {
        return this == PATRONI
                ? "patronictl edit-config --pg %s=%s".formatted(name, value)
                : "on that node, as a superuser: alter system set %s = '%s'".formatted(name, value);
    }

    /** Returns advice on changing and reloading a setting that needs no restart. */
    String setAndReloadAdvice(String name, String value) {
        return setAdvice(name, value) + (this == PATRONI ? "" : ", then select pg_reload_conf()");
    }

    String restart(ClusterSpec spec, String node) {
        if (this == PATRONI) {
            return "patronictl restart " + scope(spec) + " " + node;
        }
        return spec.restart() == null
                ? "restart PostgreSQL on that node"
                : "pgbaton restart --node " + node;
    }

    /** Returns advice on re-cloning a standby. */
    String recloneAdvice(ClusterSpec spec, String standby) {
        return switch (this) {
            case PGBATON ->
                    "run pgbaton node prepare with --reclone on that standby before PostgreSQL starts";
            case PATRONI -> "run patronictl reinit " + scope(spec) + " " + standby;
            case OTHERS -> "re-clone it with pg_basebackup";
        };
    }

    /** Returns advice on excluding a node from promotion. */
    String neverPromoteAdvice() {
        return switch (this) {
            case PGBATON -> "set promotable: false";
            case PATRONI -> "give it the tag nofailover";
            case OTHERS -> "do not rely on it for a failover";
        };
    }

    private static String scope(ClusterSpec spec) {
        return Objects.requireNonNull(spec.patroni()).scope();
    }
}
