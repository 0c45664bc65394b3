package io.pgbaton.operations.rejoin;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Refusal;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The action that a node must take before PostgreSQL starts (docs/design/failover.md, "Rejoin").
 * Performs no I/O.
 */
public sealed interface Preparation {

    /** The node may start with its current data. */
    record StartUnchanged(String why) implements Preparation {}

    /** The node's role is not decided yet, so it must wait and check again. */
    record Wait(String why) implements Preparation {}

    /**
     * The node must become a standby of the given primary and epoch.
     *
     * @param cloneOnly whether it must be re-cloned, because a rewind is not safe
     */
    record BecomeStandby(String primary, Epoch epoch, boolean cloneOnly) implements Preparation {}

    /**
     * The cluster's state in etcd, on which the decision is based.
     *
     * @param topology the newest sealed topology; null before adoption
     * @param journal the latest journal, open or not; null if there has been none
     * @param refusal why the decider is not proceeding; null if nothing blocks it
     * @param epochs all recorded epochs
     */
    record EtcdState(
            @Nullable Topology topology,
            @Nullable Journal journal,
            @Nullable Refusal refusal,
            List<EpochRecord> epochs) {

        public EtcdState {
            epochs = List.copyOf(epochs);
        }

        /**
         * Returns the end of a node's WAL at the time it was chosen as the candidate of the epoch
         * that it has promised. Returns empty if it was not chosen, or if that epoch was sealed, in
         * which case its promotion completed.
         */
        public Optional<Fork> forkWhenChosen(String node, Promise promise) {
            return Stream.concat(
                            Stream.ofNullable(journal),
                            epochs.stream().map(EpochRecord::journal).filter(Objects::nonNull))
                    .filter(chosen -> chosen.epoch().equals(promise.epoch()))
                    .filter(chosen -> chosen.phase() != RecoveryPhase.DONE)
                    .map(Journal::candidate)
                    .filter(Objects::nonNull)
                    .filter(candidate -> candidate.node().equals(node))
                    .map(Journal.Candidate::fork)
                    .findFirst();
        }

        /**
         * Returns the epoch that replaced a node as the primary although it may have had the only
         * copy of commits under an edited rule. Returns empty once the node has promised a later
         * epoch.
         */
        public Optional<Epoch> replacedWithUnconfirmedCommits(String node, Promise promise) {
            return epochs.stream()
                    .map(EpochRecord::journal)
                    .filter(Objects::nonNull)
                    .filter(ended -> ended.oldPrimary().equals(node) && ended.leftCommitsBehind())
                    .map(Journal::epoch)
                    .filter(epoch -> epoch.compareTo(promise.epoch()) >= 0)
                    .max(Comparator.naturalOrder());
        }

        /**
         * Returns whether the decider has found that the nodes know of later epochs than etcd. The
         * nodes must then be queried, so each has to start as if it had never been down.
         */
        public boolean etcdIsBehind() {
            return refusal != null && refusal.veto().equals(Refusal.ETCD_BEHIND);
        }

        /** Returns whether the decider has recorded a refusal for this recovery. */
        private boolean refused(Journal open) {
            return refusal != null && refusal.epoch().equals(open.epoch());
        }

        /**
         * Returns whether the node may continue as the candidate of an epoch that was abandoned
         * since the last seal.
         */
        private boolean mayContinueAsCandidate(String node, Epoch sealed) {
            return EpochRecord.candidatesWithAllCommits(epochs, sealed).stream()
                    .anyMatch(candidate -> candidate.node().equals(node));
        }
    }

    /**
     * A node that is about to start.
     *
     * @param promise the promise stored on the node
     * @param standby whether it would start as a standby
     * @param mayReclone whether a base backup may replace its data without confirmation
     */
    record Node(String name, Promise promise, boolean standby, boolean mayReclone) {

        private boolean mustBeRecloned(EtcdState known, Epoch followed) {
            return known.epochs().stream()
                    .anyMatch(record -> record.mustBeRecloned(name, promise, followed));
        }

        /**
         * Returns whether the last epoch in which the node was the candidate was never sealed. Two
         * nodes can then have the same timeline number, which pg_rewind cannot distinguish (I13, 6)
         * [V11].
         */
        private boolean abandoned(EtcdState known) {
            return known.epochs().stream()
                    .filter(epoch -> epoch.rule() != null && epoch.rule().primary().equals(name))
                    .max(Comparator.comparing(EpochRecord::epoch))
                    .filter(epoch -> !epoch.outcome().sealed())
                    .isPresent();
        }

        private BecomeStandby follow(EtcdState known, String primary, Epoch epoch) {
            return new BecomeStandby(
                    primary, epoch, mustBeRecloned(known, epoch) || abandoned(known));
        }
    }

    /**
     * Decides how the node may start. Never makes it follow a primary of an epoch below its promise
     * [V1].
     */
    static Preparation of(Node node, EtcdState known) {
        Topology topology = known.topology();
        Journal journal = known.journal();
        if (topology == null) {
            return new StartUnchanged("the cluster is not adopted");
        }
        if (known.etcdIsBehind()) {
            return new StartUnchanged(
                    "etcd has lost data, so the nodes' own records take precedence");
        }
        boolean open =
                journal != null
                        && !journal.phase().terminal()
                        && journal.epoch().compareTo(topology.epoch()) > 0;
        return journal != null && open
                ? during(node, known, journal, topology)
                : sealed(node, known, topology);
    }

    private static Preparation sealed(Node node, EtcdState known, Topology topology) {
        boolean rebuilt = node.mustBeRecloned(known, topology.epoch()) && node.mayReclone();
        if (node.standby() && !rebuilt) {
            return new StartUnchanged(
                    "it is a standby; the coordinator will point it to the primary");
        }
        if (node.promise().epoch().compareTo(topology.epoch()) > 0) {
            return new Wait(
                    "it has promised epoch "
                            + node.promise().epoch()
                            + ", which is not sealed; the latest sealed epoch is "
                            + topology.epoch());
        }
        return node.name().equals(topology.primary())
                ? new StartUnchanged("it is the primary of epoch " + topology.epoch())
                : node.follow(known, topology.primary(), topology.epoch());
    }

    private static Preparation during(Node node, EtcdState known, Journal open, Topology sealed) {
        Journal.Candidate candidate = open.candidate();
        Epoch epoch = open.epoch();
        if (candidate != null && candidate.node().equals(node.name())) {
            return new StartUnchanged("it is the candidate of epoch " + epoch);
        }
        boolean movable = !node.standby() || node.mustBeRecloned(known, epoch) && node.mayReclone();
        if (movable && neededToSeal(node, known, open, sealed)) {
            return node.follow(
                    known, candidate == null ? open.oldPrimary() : candidate.node(), epoch);
        }
        if (node.standby()) {
            return new StartUnchanged(
                    "it is a standby; the coordinator will point it to the primary");
        }
        return mayReturnAsPrimary(node, known, open, sealed.epoch())
                ? new StartUnchanged("no other node can be the primary of epoch " + epoch)
                : new Wait("a recovery to epoch " + epoch + " is in progress");
    }

    /**
     * Returns whether a promoted candidate, or an old primary that is being re-adopted, cannot be
     * sealed without this node [H5] [H7]. That is so if the marker is written, the decider reports
     * that too few standbys acknowledge it, and this node is a voter. The candidate was chosen with
     * enough voters revoked, so it has every commit that this node had acknowledged; an old primary
     * has all of its own commits.
     */
    private static boolean neededToSeal(Node node, EtcdState known, Journal open, Topology sealed) {
        Refusal refusal = known.refusal();
        return open.markerRule(sealed.rule())
                        .filter(rule -> rule.voters().contains(node.name()))
                        .isPresent()
                && known.refused(open)
                && refusal != null
                && refusal.veto().equals(Refusal.TOO_FEW_REACHABLE)
                && node.promise().epoch().compareTo(open.epoch()) <= 0;
    }

    /**
     * Returns whether the recovery needs this node to come back as the primary. That is so if the
     * journal is re-adopting it. It is also so if no other node can be chosen, the decider could
     * not reach this one, and it is the old primary or the last abandoned candidate.
     *
     * <p>Starting unchanged is safe, because any decision made without the node already allows for
     * it never having gone down (I3). A forced failover is the exception: the missing voters that
     * its author vouches for may still follow this node.
     */
    private static boolean mayReturnAsPrimary(
            Node node, EtcdState known, Journal open, Epoch sealed) {
        Refusal refusal = known.refusal();
        boolean oldPrimary = open.oldPrimary().equals(node.name());
        return oldPrimary && open.phase() == RecoveryPhase.READOPTING
                || (oldPrimary || known.mayContinueAsCandidate(node.name(), sealed))
                        && open.phase() == RecoveryPhase.REVOKING
                        && !open.forced()
                        && known.refused(open)
                        && refusal != null
                        && refusal.nodes().containsKey(node.name());
    }
}
