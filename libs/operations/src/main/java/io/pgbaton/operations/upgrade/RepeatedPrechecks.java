package io.pgbaton.operations.upgrade;

import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.operations.upgrade.SchemaChanges.Question;
import io.pgbaton.operations.upgrade.UpgradePrecheck.Scope;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Finds pre-flight blockers that have appeared since a major upgrade began. The catalog comparison
 * misses them, because they are in no catalog or exist on both sides.
 */
final class RepeatedPrechecks {

    /**
     * A blocker to check for.
     *
     * @param called the format of each finding's name, with {@code %s} for the affected object
     */
    private record Sought(UpgradePrecheck precheck, String called) {}

    private static final List<Sought> ON_BOTH =
            List.of(
                    new Sought(UpgradePrecheck.PREPARED_TRANSACTION, "prepared transaction %s"),
                    new Sought(UpgradePrecheck.ORIGIN, "replication origin %s"),
                    new Sought(UpgradePrecheck.SUBSCRIPTION, "rows from subscription %s"),
                    new Sought(UpgradePrecheck.FIRES_ALWAYS, "always enabled %s"),
                    new Sought(UpgradePrecheck.GENERATED_KEY, "generated key column %s"));

    /**
     * The checks for the active side only. A logical slot on the inactive side is already where its
     * consumer will need it.
     */
    private static final List<Sought> ON_ACTIVE_SIDE =
            List.of(
                    new Sought(UpgradePrecheck.LOGICAL_SLOT, "slot %s"),
                    new Sought(UpgradePrecheck.FEW_SLOTS, "%s on the side that serves"));

    private static final List<Sought> ON_INACTIVE_SIDE =
            List.of(
                    new Sought(UpgradePrecheck.FEW_SLOTS, "%s on the side that does not serve"),
                    new Sought(UpgradePrecheck.FEW_SENDERS, "%s on the side that does not serve"));

    /** These do not block the start, because they can be repaired only after the switch. */
    private static final List<Sought> BEFORE_VERSION_18 =
            List.of(new Sought(UpgradePrecheck.STORED_WORDS, "tsvector column %s"));

    private RepeatedPrechecks() {}

    /** Returns the blockers found on either side. */
    static List<Difference> between(
            Collection<String> databases, Question serving, Question follower)
            throws NodeException {
        List<Difference> found = new ArrayList<>(of(ON_BOTH, serving, databases));
        found.addAll(of(ON_ACTIVE_SIDE, serving, databases));
        if (follower.ask(
                        ControlSession.DATABASE,
                        "select current_setting('server_version_num')::int >= 180000")
                .isTrue()) {
            found.addAll(of(BEFORE_VERSION_18, serving, databases));
        }
        found.addAll(of(ON_BOTH, follower, databases));
        found.addAll(of(ON_INACTIVE_SIDE, follower, databases));
        return found;
    }

    private static List<Difference> of(
            List<Sought> all, Question side, Collection<String> databases) throws NodeException {
        List<Difference> found = new ArrayList<>();
        for (Sought sought : all) {
            boolean once = sought.precheck().hasQueryFor(Scope.CLUSTER);
            for (String database : once ? List.of(ControlSession.DATABASE) : databases) {
                side.ask(database, sought.precheck().query()).firstColumn().stream()
                        .map(name ->
                                SchemaChanges.qualifyWithDatabase(
                                        database, sought.called().formatted(name)))
                        .forEach(name -> found.add(new Difference(Difference.Kind.OBSTACLE, name)));
            }
        }
        return found;
    }
}
