package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The primary pg1 and its standby pg2, which a test modifies and then compares. */
final class TwoNodes {

    final Profile primary = new Profile(1);
    final Profile standby = new Profile(2);

    /** The usage of each readable database. Connections to other databases are rejected. */
    final Map<String, DatabaseUsage> usage = new TreeMap<>();

    /** The databases that the comparison has connected to. */
    final List<String> entered = new ArrayList<>();

    /** Additional lines for the cluster file. */
    String file = "";

    /** The nodes that the topology lists as not ready. */
    Set<String> notReady = Set.of();

    /** Sets a setting on both nodes. */
    void set(String name, String onPrimary, String onStandby) {
        primary.settings.put(name, onPrimary);
        standby.settings.put(name, onStandby);
    }

    void allow(String name) {
        file = "  allowedDifferences: ['" + name + "']\n";
    }

    Readiness compare() {
        ClusterSpec spec = ClusterFiles.orders("pg%d", "10.0.0.%d", file);
        return new StandbyComparison(
                        ManagedBy.PGBATON, spec, AllowedDifferences.of(spec), this::enter)
                .of(Map.of("pg1", primary.build(), "pg2", standby.build()), notReady);
    }

    /** Returns the weight of the most severe finding, or "unknown" or "same" if there is none. */
    String verdict() {
        Readiness found = compare();
        if (!found.defects().isEmpty()) {
            return found.defects().getFirst().weight().name().toLowerCase(Locale.ROOT);
        }
        return found.unchecked().isEmpty() ? "same" : "unknown";
    }

    String text() {
        return String.join("\n", compare().messages());
    }

    private DatabaseUsage enter(String node, String database) throws NodeException {
        entered.add(database);
        DatabaseUsage known = usage.get(database);
        if (known == null) {
            throw new NodeException(
                    NodeException.Kind.REJECTED, "28000", node + ": no pg_hba.conf entry");
        }
        return known;
    }
}
