package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.domain.Quorum;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Checks that the cluster recovers by itself when the faults stop. Every node that is not lost
 * restarts, a decider runs, and all pending calls and WAL are delivered.
 */
final class RecoveryWithoutFaults {

    private static final int LONGEST = 20_000;

    /** The maximum number of attempts at each maintenance task and at each node's restart. */
    private static final int TRIES = 3;

    private final World world;
    private final Set<Integer> lost;
    private final List<Object> steps = new ArrayList<>();
    private final Map<Task, Integer> tried = new HashMap<>();
    private final Map<Integer, Integer> restarted = new HashMap<>();
    private final Set<Cluster> stuck = new HashSet<>();
    private final List<Cluster> sites;

    private RecoveryWithoutFaults(World world, Set<Integer> lost) {
        this.world = world;
        this.lost = lost;
        this.sites = world.cluster.sites();
    }

    /**
     * The result of a run without faults.
     *
     * @param serves whether a sealed primary accepts and acknowledges writes, at exactly one site
     * @param allFollow whether all other nodes also follow that primary
     * @param world the final state
     * @param moves the moves that were made; converted to text only on demand, because that is
     *     rarely needed
     */
    record End(boolean serves, boolean allFollow, World world, List<Object> moves) {

        /**
         * Returns whether this is the known dead end (docs/design/model.md): the candidate at the
         * site that is becoming active was killed in mid-promotion, and was then started without
         * {@code node prepare}.
         */
        boolean isKnownDeadEnd() {
            return !serves
                    && world.violation == null
                    && world.cluster.sites().stream().map(world::at).anyMatch(End::halfPromoted);
        }

        private static boolean halfPromoted(World site) {
            return !site.cluster.has(site.primary())
                    && Quorum.unsealed(site.etcd.topology(), site.etcd.epochs()).stream()
                            .anyMatch(record -> {
                                int node =
                                        site.cluster.index(
                                                Objects.requireNonNull(record.rule()).primary());
                                return ModelDecider.serves(site, node)
                                        && !site.nodes[node].log.promotedIn(
                                                (int) record.epoch().number());
                            });
        }

        List<String> steps() {
            return moves.stream().map(Object::toString).toList();
        }
    }

    /**
     * Runs the model without faults until its state no longer changes.
     *
     * @param lost the nodes that never come back
     */
    static End of(World from, Set<Integer> lost) {
        World world = from.copy();
        world.budget = Budget.epochs(world.etcd.highestEpoch() + 4);
        world.cut = false;
        if (world.impostorCopy != null) {
            world.redirect(world.impostorCopy.of(), null);
        }
        for (Cluster site : from.cluster.sites()) {
            world.selectSite(site);
            world.loseLease(RunningTask.State.STOPPED);
        }
        world.selectSite(from.cluster);
        lost.forEach(world::kill);
        return new RecoveryWithoutFaults(world, lost).run();
    }

    private End run() {
        Set<Long> seen = new HashSet<>();
        for (int step = 0; step < LONGEST; step++) {
            if (!goesOn()
                    && !returns()
                    && !restartsForLimit()
                    && !atAnySite(() -> begins(seen))
                    && !atAnySite(this::restarts)) {
                return end();
            }
            Invariants.check(world);
            if (world.violation != null) {
                return new End(false, false, world, steps);
            }
        }
        return end();
    }

    private boolean atAnySite(BooleanSupplier happens) {
        for (Cluster site : sites) {
            world.selectSite(site);
            if (happens.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }

    private boolean goesOn() {
        return any(false) || any(true);
    }

    private boolean any(boolean late) {
        return Moves.withoutFaults(world, late, this::happens);
    }

    private boolean happens(Move move) {
        boolean came = move.happen(world);
        if (came) {
            steps.add(move);
        }
        return came;
    }

    /** Starts one stopped node through {@code node prepare}, and returns whether one started. */
    private boolean returns() {
        for (int i = 0; i < world.nodes.length; i++) {
            if (!lost.contains(i) && happens(Move.OfNode.of(Move.Event.PREPARED, i))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Stops one standby whose limit is too low, as {@code LimitRestarts} does, and returns whether
     * there was one.
     */
    private boolean restartsForLimit() {
        for (int i = 0; i < world.nodes.length; i++) {
            if (world.nodes[i].up
                    && world.nodes[i].limitTooLow()
                    && world.cluster.setup.has(Fix.LIMIT_RESTARTED)) {
                steps.add("restarted for its limit: " + world.cluster.name(i));
                world.kill(i);
                return true;
            }
        }
        return false;
    }

    private boolean begins(Set<Long> seen) {
        boolean before = stuck.contains(world.cluster);
        Optional<Task> task = SiteDecider.next(world, before);
        if (task.isPresent()) {
            if (world.etcd.open().isPresent()) {
                stuck.add(world.cluster);
            } else {
                stuck.remove(world.cluster);
            }
            return seen.add(StateHash.of(world.hash(), world.cluster.site + before))
                    && happens(new Move.Begin(task.get(), 0));
        }
        for (Task keeping : SiteDecider.keeping(world)) {
            if (tried.merge(keeping, 1, Integer::sum) <= TRIES) {
                return happens(new Move.Begin(keeping, 0));
            }
        }
        return false;
    }

    /**
     * Simulates {@code restart.command}: stops one node that must be rebuilt, so that it restarts
     * through {@code node prepare}. Returns whether there was one.
     */
    private boolean restarts() {
        for (int i = 0; i < world.nodes.length; i++) {
            boolean wanted =
                    world.cluster.has(i) && world.nodes[i].up && (misplaced(i) || waitedFor(i));
            if (wanted && restarted.merge(i, 1, Integer::sum) <= TRIES) {
                steps.add("restarted: " + world.cluster.name(i));
                world.kill(i);
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether the epoch is sealed, and the node is a fenced old primary or a diverged
     * standby.
     */
    private boolean misplaced(int i) {
        Node node = world.nodes[i];
        return world.etcd.open().isEmpty()
                && i != world.primary()
                && (node.standby
                        ? (ModelDecider.onRecord(world, i) || SiteObservations.astray(world, i))
                                && !ModelDecider.follows(world, i)
                        : node.readOnly);
    }

    /**
     * Returns whether an unacknowledged marker needs this voter, which is not a standby or must be
     * recloned.
     */
    private boolean waitedFor(int i) {
        return world.etcd
                        .open()
                        .flatMap(open -> open.markerRule(world.etcd.topology().rule()))
                        .filter(rule -> rule.voters().contains(world.cluster.name(i)))
                        .isPresent()
                && (!world.nodes[i].standby || ModelDecider.onRecord(world, i));
    }

    private End end() {
        List<Cluster> serving =
                sites.stream()
                        .filter(site -> {
                            world.selectSite(site);
                            return serves();
                        })
                        .toList();
        boolean serves = serving.size() == 1;
        world.selectSite(serves ? serving.getFirst() : sites.getFirst());
        boolean whole = serves;
        for (int i = 0; i < world.nodes.length; i++) {
            whole &=
                    i == world.primary()
                            || lost.contains(i)
                            || !world.cluster.declares(i)
                            || ModelDecider.follows(world, i);
        }
        return new End(serves, whole, world, steps);
    }

    private boolean serves() {
        int primary = world.primary();
        Node node = world.nodes[primary];
        Topology topology = world.etcd.topology();
        return world.etcd.adopted()
                && world.cluster.has(primary)
                && world.etcd.open().isEmpty()
                && node.up
                && !node.standby
                && !node.readOnly
                && topology.rules().stream()
                        .anyMatch(rule -> rule.standbyNames().matches(node.names.text()))
                && acknowledges(primary);
    }

    private boolean acknowledges(int primary) {
        World after = world.copy();
        after.budget = after.budget.commits(1);
        if (!Move.OfNode.of(Move.Event.COMMITS, primary).happen(after)) {
            return false;
        }
        for (int i = 0; i < after.nodes.length; i++) {
            Move.OfNode.of(Move.Event.FLUSHES, i).happen(after);
        }
        return Move.OfNode.of(Move.Event.ACKNOWLEDGES, primary).happen(after)
                && after.violation == null;
    }
}
