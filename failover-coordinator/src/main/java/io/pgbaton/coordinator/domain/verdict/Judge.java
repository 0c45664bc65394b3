package io.pgbaton.coordinator.domain.verdict;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Computes the verdict on the primary (docs/design/failover.md, "Detection"). Combines three kinds
 * of evidence (vantages, voters and commits), each with its own time limits, and does not declare
 * the primary failed when in doubt. Has no side effects.
 */
public final class Judge {

    /**
     * How long voters must be dry before they count as connected but idle. The voters of a lost
     * host are cut off sooner, and a redial would delay its failover.
     */
    private static final Duration IDLE_AFTER = VoterEvidence.CUT_OFF_AFTER.plusSeconds(1);

    private Judge() {}

    /** Returns the verdict on the topology's primary, with its evidence. */
    public static Judgement judge(ClusterSpec spec, Topology topology, Evidence evidence) {
        return judge(spec, topology, evidence, Set.of());
    }

    /**
     * Returns the verdict while some voters are reconnecting because the decider made them. Their
     * missing connections are no evidence against a primary that does not refuse connections.
     */
    public static Judgement judge(
            ClusterSpec spec, Topology topology, Evidence evidence, Set<String> reconnecting) {
        PrimaryEvidence primary =
                PrimaryEvidence.of(spec.failover(), evidence.of(topology.primary()));
        boolean refuses = primary.provenDead().size() >= spec.failover().majority();
        VoterEvidence voters =
                VoterEvidence.of(spec, topology, evidence, refuses ? Set.of() : reconnecting);
        CommitEvidence commits = CommitEvidence.of(spec, topology, evidence);
        LoginEvidence logins = LoginEvidence.of(spec.failover(), evidence.of(topology.primary()));
        Verdict verdict =
                twoWritable(spec, topology, evidence)
                        .orElseGet(() -> verdict(spec, topology, primary, voters, commits, logins));
        List<String> lines = new ArrayList<>(primary.lines());
        lines.addAll(commits.lines());
        lines.addAll(logins.lines());
        lines.addAll(voters.lines());
        return new Judgement(
                verdict,
                primary.refusing(),
                reason(verdict, primary, voters, commits),
                lines,
                verdict instanceof Verdict.Stuck
                        || votersConnectedButIdle(spec, primary, voters, commits)
                        || loginsFailedTooLong(spec, logins),
                verdict instanceof Verdict.Inconclusive && refuses,
                unreadableVoters(spec, topology, verdict, primary, voters));
    }

    private static Optional<Verdict> twoWritable(
            ClusterSpec spec, Topology topology, Evidence evidence) {
        Map<String, NodeState> writable = new TreeMap<>();
        for (ClusterSpec.Node node : spec.nodes()) {
            evidence.state(node.name())
                    .filter(s -> !s.inRecovery() && !s.readOnly())
                    .ifPresent(s -> writable.put(node.name(), s));
        }
        if (writable.size() < 2) {
            return Optional.empty();
        }
        Map<String, NodeState> others = new TreeMap<>(writable);
        boolean routed = others.remove(topology.primary()) != null;
        boolean old = others.values().stream().allMatch(s -> s.timeline() < topology.timeline());
        return Optional.of(
                routed && old
                        ? new Verdict.Zombie(List.copyOf(others.keySet()))
                        : new Verdict.SplitBrain(List.copyOf(writable.keySet())));
    }

    private static Verdict verdict(
            ClusterSpec spec,
            Topology topology,
            PrimaryEvidence primary,
            VoterEvidence voters,
            CommitEvidence commits,
            LoginEvidence logins) {
        int majority = spec.failover().majority();
        if (primary.provenDead().size() >= majority) {
            return voters.starved()
                    ? new Verdict.Dead()
                    : vouchedOr(voters, primary, "too few voters are confirmed as disconnected");
        }
        if (primary.provenMissing().size() >= majority) {
            return voters.starved()
                    ? new Verdict.Silent()
                    : vouchedOr(
                            voters,
                            primary,
                            "no response, but too few voters are confirmed as disconnected");
        }
        if (primary.restarting().size() >= majority) {
            return new Verdict.Restarting();
        }
        if (commits.stuckFor().compareTo(spec.failover().silence()) >= 0) {
            return new Verdict.Stuck(
                    commits.stuckFor(), voters.starved() ? Duration.ZERO : commits.sinceTimeout());
        }
        if (commits.diskFull().size() >= majority) {
            return new Verdict.DiskFull();
        }
        if (commits.readOnly().size() >= majority) {
            return new Verdict.ReadOnly();
        }
        if (logins.failing().isPositive()) {
            return new Verdict.NoLogins(logins.why(), logins.storage());
        }
        if (!primary.refusing().isEmpty()) {
            return new Verdict.Suspected(List.copyOf(primary.refusing().keySet()));
        }
        if (primary.failing().isEmpty()) {
            return primary.alive().isEmpty()
                    ? new Verdict.Inconclusive("no recent observations of " + topology.primary())
                    : new Verdict.Healthy();
        }
        return vouchedOr(voters, primary, "probes have failed too briefly, or at too few vantages");
    }

    /**
     * Returns whether a majority of vantages cannot reach the primary, while its voters are still
     * connected but receive nothing. The primary is then either hung, or idle and cut off from the
     * vantages only. Making the voters reconnect shows which.
     */
    private static boolean votersConnectedButIdle(
            ClusterSpec spec,
            PrimaryEvidence primary,
            VoterEvidence voters,
            CommitEvidence commits) {
        return primary.provenMissing().size() >= spec.failover().majority()
                && !voters.starved()
                && commits.dry().compareTo(spec.failover().silence()) >= 0
                && commits.dry().compareTo(IDLE_AFTER) >= 0;
    }

    /**
     * Returns whether new logins have failed for long enough to justify a failover. The voters are
     * then made to reconnect. If they are locked out like other clients, the primary becomes stuck;
     * if they can log in, it keeps serving.
     */
    private static boolean loginsFailedTooLong(ClusterSpec spec, LoginEvidence logins) {
        Duration timeout = spec.failover().noLogins();
        return timeout.isPositive() && logins.shut().compareTo(timeout) >= 0;
    }

    /**
     * Returns the voters whose replication status the monitor role may not read, if only their
     * confirmation is missing to declare the primary failed.
     */
    private static Set<String> unreadableVoters(
            ClusterSpec spec,
            Topology topology,
            Verdict verdict,
            PrimaryEvidence primary,
            VoterEvidence voters) {
        boolean undecided =
                verdict instanceof Verdict.Inconclusive
                        || verdict instanceof Verdict.UnreachableFrom;
        return undecided
                        && primary.provenMissing().size() >= spec.failover().majority()
                        && voters.hasDecisiveUnreadable(topology)
                ? Set.copyOf(voters.unread())
                : Set.of();
    }

    private static Verdict vouchedOr(
            VoterEvidence voters, PrimaryEvidence primary, String otherwise) {
        return voters.anyVouching() || !primary.alive().isEmpty()
                ? new Verdict.UnreachableFrom(List.copyOf(primary.failing()))
                : new Verdict.Inconclusive(otherwise);
    }

    private static String reason(
            Verdict verdict,
            PrimaryEvidence primary,
            VoterEvidence voters,
            CommitEvidence commits) {
        return switch (verdict) {
            case Verdict.Dead d ->
                    "connection refused twice at vantages "
                            + primary.provenDead()
                            + ", voters disconnected: "
                            + voters.cutOff();
            case Verdict.Silent s ->
                    "no response at vantages "
                            + primary.provenMissing()
                            + ", voters disconnected: "
                            + voters.cutOff();
            case Verdict.Stuck s ->
                    "responds, but no commit has completed for "
                            + s.lasted().toMillis()
                            + " ms, voters connected: "
                            + voters.vouching();
            case Verdict.DiskFull d ->
                    "out of disk space (SQLSTATE 53100), reported by vantages "
                            + commits.diskFull();
            case Verdict.ReadOnly r ->
                    "writes are rejected (SQLSTATE 25006), reported by vantages "
                            + commits.readOnly();
            case Verdict.NoLogins n ->
                    (OwnRole.isRoleSpecific(n.why())
                                    ? "the health-monitors cannot open new connections, and clients may be affected too: "
                                    : "existing sessions work, but new connections fail: ")
                            + n.why();
            case Verdict.Zombie z ->
                    "an old primary accepts writes on an earlier timeline: " + z.nodes();
            case Verdict.Inconclusive i -> i.why();
            case Verdict.SplitBrain s ->
                    "several nodes accept writes at the same time: " + s.writable();
            case Verdict.UnreachableFrom u ->
                    "not reachable from vantages "
                            + u.vantages()
                            + ", voters connected: "
                            + voters.vouching();
            case Verdict.Suspected s -> "connection refused at vantages " + s.vantages();
            case Verdict.Restarting r ->
                    "starting up, shutting down or recovering (SQLSTATE 57P03)";
            case Verdict.Healthy h -> "responds to vantages " + primary.alive();
        };
    }
}
