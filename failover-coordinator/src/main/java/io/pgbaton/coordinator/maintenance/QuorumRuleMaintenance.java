package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.HigherPromiseException;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.alerts.DegradedAlert;
import io.pgbaton.coordinator.domain.Absences;
import io.pgbaton.coordinator.domain.RulePlan;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jboss.logging.Logger;

/**
 * Adapts the quorum rule of a healthy primary to the cluster file and the available standbys
 * (docs/design/failover.md, "Changing the rule"). Removes a voter that is gone or no longer
 * declared, adds a standby that streams, and keeps {@code synchronous_standby_names} equal to the
 * rule. Runs on the decider's thread, because it writes to etcd.
 */
final class QuorumRuleMaintenance {

    private static final Logger LOG = Logger.getLogger(QuorumRuleMaintenance.class);

    /** The delay before retrying a rule change that was not confirmed. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    private final RecoveryContext context;
    private final Absences absences = new Absences();
    private final DegradedAlert degraded;
    private final Timers timers = new Timers(System::nanoTime);

    QuorumRuleMaintenance(RecoveryContext context) {
        this.context = context;
        this.degraded = new DegradedAlert(context);
    }

    /**
     * Performs one step of a rule change, if one is due. Called while the primary is healthy.
     *
     * @param following the standbys that report that they follow through this epoch's slots
     */
    void advanceRuleChange(
            JournalStore journalStore,
            Topology topology,
            Evidence evidence,
            Set<String> following) {
        NodeState primary = evidence.state(topology.primary()).orElse(null);
        if (primary == null || primary.inRecovery()) {
            return;
        }
        degraded.check(topology);
        if (primary.senders().stream().anyMatch(s -> s.state().equals(NodeState.HIDDEN))) {
            // The monitor role may not read the walsenders' state, so no voter is known to be
            // gone.
            return;
        }
        Set<String> voters = topology.voters();
        Set<String> streaming = streaming(primary, voters, following);
        long now = System.nanoTime();
        absences.recordCheck(topology.epoch(), voters, streaming, now);
        if (!timers.isDue(this)) {
            return;
        }
        SortedSet<String> gone =
                absences.absentLongerThan(context.spec().durability().shrinkAfter(), now);
        Optional<QuorumRule> next =
                RulePlan.next(context.spec(), topology, streaming, gone, delayed(evidence))
                        .or(() -> ruleToReapply(topology, primary, streaming));
        if (next.isPresent()) {
            boolean done = change(journalStore, topology, next.get(), primary);
            timers.track(this, null);
            timers.postpone(this, done ? Duration.ZERO : RETRY_INTERVAL);
        }
    }

    /**
     * Returns the current quorum rule, to be applied again, if the primary's {@code
     * synchronous_standby_names} has differed from it for a while, or if the voters can now confirm
     * the commits that bypassed it.
     */
    private Optional<QuorumRule> ruleToReapply(
            Topology topology, NodeState primary, Set<String> streaming) {
        boolean confirmable =
                topology.unconfirmed() != null
                        && topology.unconfirmed() != UnconfirmedCommits.remaining(topology, primary)
                        && topology.rule().acknowledgedBy(streaming);
        boolean named = topology.rule().standbyNames().matches(primary.synchronousStandbyNames());
        return timers.track(this, named ? null : true).compareTo(UnconfirmedCommits.OUTDATED_FOR)
                                > 0
                        || confirmable
                ? Optional.of(topology.rule())
                : Optional.empty();
    }

    /**
     * Returns the voters and following standbys that the primary reports as streaming. Only the
     * primary knows which standbys can acknowledge commits.
     */
    private static Set<String> streaming(
            NodeState primary, Set<String> voters, Set<String> following) {
        Set<String> streaming = new TreeSet<>();
        for (NodeState.Sender sender : primary.senders()) {
            String node = sender.name();
            if (sender.state().equals("streaming")
                    && (voters.contains(node) || following.contains(node))) {
                streaming.add(node);
            }
        }
        return streaming;
    }

    private Set<String> delayed(Evidence evidence) {
        Set<String> delayed = new TreeSet<>();
        for (ClusterSpec.Node node : context.spec().nodes()) {
            evidence.state(node.name())
                    .filter(state -> Boolean.TRUE.equals(state.delayed()))
                    .ifPresent(state -> delayed.add(node.name()));
        }
        return delayed;
    }

    private boolean change(
            JournalStore journalStore, Topology topology, QuorumRule next, NodeState primary) {
        String why = RulePlan.describeChange(topology.rule(), next);
        try {
            Promise promise = new Promise(topology.epoch(), journalStore.token());
            boolean done =
                    new RuleChange(context.access(promise), journalStore)
                            .changeTo(topology, next, why);
            LOG.infof("quorum rule %s rule=%s", done ? "applied" : "not confirmed", next);
            if (done) {
                Topology changed = journalStore.topology().orElseThrow();
                Topology confirmed =
                        changed.withUnconfirmed(
                                next.synchronous()
                                        ? UnconfirmedCommits.remaining(topology, primary)
                                        : null);
                if (!confirmed.equals(changed)) {
                    journalStore.write(confirmed);
                }
                context.publishTopology(confirmed);
            }
            return done;
        } catch (NodeException | HigherPromiseException e) {
            LOG.warnf("failed to change the quorum rule rule=%s cause=%s", next, e.getMessage());
            return false;
        }
    }
}
