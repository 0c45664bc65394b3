package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.RulePlan;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Determines the rule changes of the simulated decider, using the production code's {@link
 * RulePlan}.
 */
final class Rules {

    private Rules() {}

    /**
     * Returns the rules that may be planned while faults can occur. A voter that does not stream
     * may or may not count as gone. The cluster file may also change, which counts as an external
     * event: it may raise or lower n by one, or make one voter non-promotable.
     */
    static Set<QuorumRule> possible(World world) {
        Topology topology = world.etcd.topology();
        Set<QuorumRule> rules = new LinkedHashSet<>();
        if (topology.pending() != null) {
            planned(world, world.cluster.spec, Set.of()).ifPresent(rules::add);
        } else if (world.budget.rules() > 0) {
            for (ClusterSpec file : world.cluster.files(topology.rule().n())) {
                planned(world, file, Set.of()).ifPresent(rules::add);
                planned(world, file, absent(world)).ifPresent(rules::add);
            }
        }
        return rules;
    }

    /** Returns the rule change that is due after all nodes have had time to come back. */
    static Optional<QuorumRule> due(World world) {
        Topology topology = world.etcd.topology();
        boolean named =
                topology.rule().standbyNames().matches(world.nodes[world.primary()].names.text());
        return planned(world, world.cluster.spec, absent(world))
                .or(() -> named ? Optional.empty() : Optional.of(topology.rule()));
    }

    private static Optional<QuorumRule> planned(World world, ClusterSpec file, Set<String> gone) {
        return RulePlan.next(file, world.etcd.topology(), streaming(world), gone, Set.of());
    }

    /**
     * Returns the streaming standbys as {@code QuorumRuleMaintenance} counts them: voters through
     * any slot, and other nodes only through this epoch's slot.
     */
    private static Set<String> streaming(World world) {
        Set<String> voters = voters(world);
        Set<String> streaming = new TreeSet<>();
        for (int i = 0; i < world.nodes.length; i++) {
            String node = world.cluster.name(i);
            if (world.cluster.has(i)
                    && world.nodes[i].from == world.primary()
                    && (voters.contains(node) || ModelDecider.follows(world, i))) {
                streaming.add(node);
            }
        }
        return streaming;
    }

    private static Set<String> absent(World world) {
        Set<String> absent = voters(world);
        absent.removeAll(streaming(world));
        return absent;
    }

    private static Set<String> voters(World world) {
        Set<String> voters = new TreeSet<>();
        List<QuorumRule> rules = world.etcd.topology().rules();
        rules.forEach(rule -> voters.addAll(rule.voters()));
        return voters;
    }
}
