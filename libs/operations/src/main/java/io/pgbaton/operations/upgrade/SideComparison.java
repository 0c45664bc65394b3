package io.pgbaton.operations.upgrade;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares the catalogs of one side of a major upgrade with the other side's, and maintains the
 * state that comparisons start from.
 */
public final class SideComparison {

    private final SideDatabases side;

    SideComparison(SideDatabases side) {
        this.side = side;
    }

    /**
     * Records the baseline of the catalogs, against which later changes on both sides are compared.
     */
    public void recordCatalogBaseline() throws NodeException {
        for (String database : side.databases()) {
            side.ask(database, "select pgbaton_upgrade.remember()");
        }
        Templates.recordBaseline(side::queryAnyDatabase);
    }

    /**
     * Discards the results of the row comparison, because the other side has only just begun to
     * replicate from this one.
     */
    public void discardRowResults() throws NodeException {
        for (String database : side.databases()) {
            side.ask(database, "select pgbaton_upgrade.anew()");
        }
    }

    /**
     * Returns the differences that prevent the other side from replacing this one, without
     * comparing any further rows.
     *
     * @param databases the databases to compare; cluster-wide objects are compared in {@code
     *     postgres}
     */
    public List<Difference> differences(SideDatabases follower, Set<String> databases)
            throws NodeException {
        Set<String> both = new TreeSet<>(databases);
        both.retainAll(side.databases());
        both.retainAll(follower.databases());
        return SchemaChanges.between(both, side::queryAnyDatabase, follower::queryAnyDatabase);
    }

    /**
     * Returns a fingerprint for each database that changes whenever either side's catalogs change.
     */
    public Map<String, String> catalogFingerprints(SideDatabases follower) throws NodeException {
        Map<String, String> catalogs = new TreeMap<>();
        for (SideDatabases each : List.of(side, follower)) {
            for (String database : each.databases()) {
                Rows now = each.ask(database, "select pgbaton_upgrade.catalog()");
                catalogs.merge(database, now.single() + ";", String::concat);
            }
        }
        return catalogs;
    }

    /** Returns whether both sides sort a database's text in the same order. */
    boolean sortsLike(SideDatabases other, String database) throws NodeException {
        String collations = "select (versions - 'letters')::text from pgbaton_upgrade.collations()";
        return Objects.equals(
                side.ask(database, collations).single(), other.ask(database, collations).single());
    }
}
