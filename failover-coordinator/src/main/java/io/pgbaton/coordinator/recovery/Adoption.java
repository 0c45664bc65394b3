package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RemovalMarker;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.HigherPromiseException;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.operations.adoption.AdoptionPlan;
import io.pgbaton.operations.adoption.AdoptionSurvey;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Starts managing a running cluster. Raises the promise on the primary and the voters, creates the
 * epoch's replication slots, makes the voters stream through them under their own names, sets and
 * confirms {@code synchronous_standby_names}, and writes the marker and then the topology. Every
 * step can be repeated; no decision depends on the adoption until the topology is written.
 */
public final class Adoption {

    private static final Logger LOG = Logger.getLogger(Adoption.class);

    /**
     * The timeout for surveying nodes to which this process has never connected. It is generous, so
     * that a user who has just declared a cluster does not get a timeout as the first response.
     */
    private static final Duration FIRST_SURVEY_TIMEOUT = Duration.ofSeconds(5);

    private static final String FIRST = "adopted by `pgbaton apply`";

    /**
     * The number of attempts at an adoption. A step may time out on a busy host, and all steps can
     * safely be repeated.
     */
    private static final int TRIES = 3;

    private final RecoveryContext context;
    private final JournalStore journalStore;

    /**
     * Repoints one voter to the primary. Returns null on success, and otherwise the reason for the
     * failure.
     */
    @FunctionalInterface
    private interface Sending {
        @Nullable String send(String voter) throws NodeException;
    }

    public Adoption(RecoveryContext context, JournalStore journalStore) {
        this.context = context;
        this.journalStore = journalStore;
    }

    /**
     * Adopts a new cluster in epoch 1, or returns the reason for refusing. The caller retries
     * later.
     */
    public Outcome adopt() {
        AdoptionPlan plan =
                AdoptionSurvey.survey(context.spec(), context.dialer(), FIRST_SURVEY_TIMEOUT);
        return switch (plan) {
            case AdoptionPlan.Refused(String reason, Map<String, String> nodes) ->
                    new Outcome.Refused(Veto.NOT_ADOPTABLE, nodes);
            case AdoptionPlan.Feasible feasible -> {
                feasible.warnings().forEach(LOG::warn);
                Outcome outcome = adoptWithoutComparing(feasible, FIRST, journalStore::adopt);
                for (int tried = 1; outcome instanceof Outcome.Refused && tried < TRIES; tried++) {
                    outcome = adoptWithoutComparing(feasible, FIRST, journalStore::adopt);
                }
                yield outcome;
            }
        };
    }

    /**
     * Resumes managing a cluster after etcd has lost its epochs, or the latest of them. Starts an
     * epoch above all that the nodes know of, with the primary that the nodes' own records prove.
     *
     * @param by the operator who consented
     */
    public Outcome resume(String by) {
        AdoptionPlan plan = above(context.spec());
        return plan instanceof AdoptionPlan.Feasible feasible
                ? adoptWithComparing(feasible, "continued by `pgbaton apply --recover`, by " + by)
                : refused(plan);
    }

    /**
     * Resumes managing a cluster after an in-place restore (PITR), once all remaining nodes have
     * the restored data, unless the restore has been canceled in the meantime.
     *
     * @param nodes the cluster without the nodes that the requester declared gone
     * @param without the nodes that still have the data from before the restore
     */
    public Outcome resume(Restoration restoration, ClusterSpec nodes, Collection<String> without) {
        AdoptionPlan plan = above(nodes);
        if (!(plan instanceof AdoptionPlan.Feasible feasible)) {
            return refused(plan);
        }
        return adoptWithoutComparing(
                feasible,
                "restored to %s by %s"
                        .formatted(restoration.recoveryTarget().describe(), restoration.author()),
                topology -> journalStore.adoptAfterRestore(topology, restoration, without));
    }

    /**
     * Adopts a cluster from Patroni, whose standbys all stream from the primary. They cannot be
     * compared with it, because Patroni writes no markers. The standbys that are not voters are
     * repointed first: if they cannot reconnect, commits continue.
     */
    public Outcome adoptFromPatroni(
            AdoptionPlan.Feasible plan, String why, Consumer<Topology> sealing) {
        QuorumRule rule = plan.rule();
        NodeAccess access = access(rule);
        try (ControlSession primary = access.openControl(rule.primary())) {
            primary.raisePromise();
            new Arming(access).recreateEpochSlots(primary, rule);
            for (String node : context.nodesWithout(rule.primary())) {
                if (rule.voters().contains(node)) {
                    continue;
                }
                repoint(access, node, rule);
                if (context.spec().nodeOrThrow(node).promotable()
                        && !new Confirmation(access)
                                .awaitSlotActive(primary, SlotNames.of(rule.epoch(), node))) {
                    return refused(
                            rule,
                            node
                                    + " did not reconnect with spec.credentials.replication; see its server log");
                }
            }
        } catch (NodeException | HigherPromiseException e) {
            return refused(rule, String.valueOf(e.getMessage()));
        }
        return adoptWithoutComparing(plan, why, sealing);
    }

    private AdoptionPlan above(ClusterSpec nodes) {
        return AdoptionSurvey.surveyAboveEpoch(
                journalStore.highestPossiblePromise().epoch(),
                nodes,
                context.dialer(),
                FIRST_SURVEY_TIMEOUT);
    }

    private static Outcome refused(AdoptionPlan plan) {
        return new Outcome.Refused(
                Veto.ETCD_BEHIND, plan instanceof AdoptionPlan.Refused no ? no.nodes() : Map.of());
    }

    /**
     * Adopts a cluster whose standbys are known not to have diverged from the primary, without
     * comparing their WAL. A standby that already follows through this epoch's slot is not
     * repointed.
     */
    private Outcome adoptWithoutComparing(
            AdoptionPlan.Feasible plan, String why, Consumer<Topology> sealing) {
        QuorumRule rule = plan.rule();
        NodeAccess access = access(rule);
        try (ControlSession primary = access.openControl(rule.primary())) {
            if (rule.epoch().equals(Epoch.FIRST)) {
                cancelRemovalOfNonVoters(access, rule);
            }
            return take(
                    access,
                    primary,
                    plan,
                    voter -> {
                        repoint(access, voter, rule);
                        return null;
                    },
                    why,
                    sealing);
        } catch (NodeException | HigherPromiseException e) {
            return refused(rule, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Adopts a cluster whose standbys may have no upstream or may have diverged. Each is revoked
     * and compared with the primary before it is repointed (I13).
     */
    private Outcome adoptWithComparing(AdoptionPlan.Feasible plan, String why) {
        QuorumRule rule = plan.rule();
        NodeAccess access = access(rule);
        try (ControlSession primary = access.openControl(rule.primary());
                Session replication = access.openReplication(rule.primary())) {
            Followers followers =
                    Followers.forRunningPrimary(
                            access, rule, new Positions(primary, replication), Map.of());
            return take(
                    access,
                    primary,
                    plan,
                    voter -> {
                        try {
                            NotRepointed objection = followers.revokeAndRepoint(voter);
                            return objection == null ? null : objection.why();
                        } catch (NotRevoked e) {
                            return e.getMessage();
                        }
                    },
                    why,
                    journalStore::adopt);
        } catch (NodeException | HigherPromiseException e) {
            return refused(rule, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Cancels the {@link RemovalMarker} of each standby that cannot be promoted, by raising its
     * promise. Such a standby of a cluster that was removed in epoch 1 already uses this epoch's
     * slot, so no repoint would raise it.
     */
    private void cancelRemovalOfNonVoters(NodeAccess access, QuorumRule rule) throws NodeException {
        for (ClusterSpec.Node node : context.spec().nodes()) {
            if (!node.name().equals(rule.primary()) && !rule.voters().contains(node.name())) {
                try (ControlSession standby = access.openControl(node.name())) {
                    if (!standby.readPromise().equals(Promise.NONE)) {
                        standby.raisePromise();
                    }
                }
            }
        }
    }

    private static void repoint(NodeAccess access, String node, QuorumRule rule)
            throws NodeException {
        try (ControlSession standby = access.openControl(node)) {
            standby.raisePromise();
            if (!new Repointing(access).isRepointed(standby, rule)) {
                new Repointing(access).repoint(standby, rule, null);
            }
        }
    }

    private NodeAccess access(QuorumRule rule) {
        return context.access(new Promise(rule.epoch(), journalStore.token()));
    }

    private Outcome take(
            NodeAccess access,
            ControlSession primary,
            AdoptionPlan.Feasible plan,
            Sending sending,
            String why,
            Consumer<Topology> sealing)
            throws NodeException {
        QuorumRule rule = plan.rule();
        Arming arming = new Arming(access);
        primary.raisePromise();
        arming.recreateEpochSlots(primary, rule);
        for (String voter : rule.voters()) {
            String objection = sending.send(voter);
            if (objection != null) {
                return refused(rule, voter + ": " + objection);
            }
        }
        Confirmation confirmation = new Confirmation(access);
        if (!confirmation.awaitStreaming(primary, rule.voters())) {
            return refused(
                    rule,
                    "the standbys did not start streaming under their node names (application_name) in time");
        }
        if (rule.synchronous()
                && WaitProof.needed(primary)
                && !new WaitProof(access).blockCommitsAndVerifyWait(primary)) {
            WaitProof.resetStandbyNames(primary);
            return refused(
                    rule,
                    "synchronous replication did not take effect in time (a test commit did not wait for a standby); check whether the checkpointer is busy");
        }
        arming.arm(primary, rule);
        Lsn marker = new Marking(access).write(primary, rule);
        if (!confirmation.awaitFlushedByAll(primary, rule.voters(), marker)) {
            return refused(
                    rule,
                    "the marker of epoch "
                            + rule.epoch()
                            + " was not flushed by every standby in time");
        }
        Topology topology = Sealing.topology(context, rule, plan.timeline(), why);
        sealing.accept(topology);
        context.publishTopology(topology);
        return new Outcome.Sealed(topology);
    }

    private static Outcome refused(QuorumRule rule, String why) {
        Veto veto = rule.epoch().equals(Epoch.FIRST) ? Veto.NOT_ADOPTABLE : Veto.ETCD_BEHIND;
        return new Outcome.Refused(veto, Map.of(rule.primary(), why));
    }
}
