package io.pgbaton.operations.upgrade;

import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.operations.upgrade.Obstacle.Scope;
import io.pgbaton.operations.upgrade.SchemaChanges.Question;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;

/**
 * What would have kept an upgrade from beginning, and has come since. No comparison finds it: it is
 * in no catalog, or both sides have it.
 */
final class NewObstacles {

    /** What each of its kind is called, before its name. */
    private static final Map<Obstacle, String> CALLED =
            Map.of(
                    Obstacle.FEW_SLOTS, "",
                    Obstacle.LOGICAL_SLOT, "slot ",
                    Obstacle.PREPARED_TRANSACTION, "prepared transaction ",
                    Obstacle.ORIGIN, "replication origin ",
                    Obstacle.SUBSCRIPTION, "rows from subscription ",
                    Obstacle.FIRES_ALWAYS, "always enabled ",
                    Obstacle.GENERATED_KEY, "generated key column ");

    private NewObstacles() {}

    /**
     * Those of both sides. But a slot on the side that is to serve is where its reader needs it.
     */
    static List<Difference> between(
            Collection<String> databases, Question serving, Question follower)
            throws NodeException {
        List<Difference> found = new ArrayList<>();
        for (Obstacle obstacle : EnumSet.copyOf(CALLED.keySet())) {
            Collection<String> where =
                    obstacle.asked(Scope.CLUSTER) ? List.of(ControlSession.DATABASE) : databases;
            for (String database : where) {
                found.addAll(of(obstacle, serving, database));
                if (obstacle != Obstacle.LOGICAL_SLOT) {
                    found.addAll(of(obstacle, follower, database));
                }
            }
        }
        return found;
    }

    private static List<Difference> of(Obstacle obstacle, Question side, String database)
            throws NodeException {
        return SchemaChanges.column(side.ask(database, obstacle.query())).stream()
                .map(name -> SchemaChanges.in(database, CALLED.get(obstacle) + name))
                .map(name -> new Difference(Difference.Kind.OBSTACLE, name))
                .toList();
    }
}
