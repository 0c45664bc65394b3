package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Computes the verdict on the primary (docs/failover.md, "Detection"). Combines three kinds of
 * evidence (vantages, voters and commits), each with its own time limits, and does not convict the
 * primary when in doubt. Has no side effects.
 */
public final class Judge {

    private Judge() {}

    /** Returns the verdict on the topology's primary, with its evidence. */
    public static Judgement judge(ClusterSpec spec, Topology topology, Evidence evidence) {
        PrimaryEvidence primary =
                PrimaryEvidence.of(spec.failover(), evidence.of(topology.primary()));
        VoterEvidence voters = VoterEvidence.of(spec, topology, evidence);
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
                        || unheard(spec, primary, voters, commits)
                        || shut(spec, logins),
                verdict instanceof Verdict.Inconclusive
                        && primary.provenDead().size() >= spec.failover().majority(),
                blinded(spec, topology, verdict, primary, voters));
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
        boolean led = others.remove(topology.primary()) != null;
        boolean old = others.values().stream().allMatch(s -> s.timeline() < topology.timeline());
        return Optional.of(
                led && old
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
                    : vouchedOr(voters, primary, "too few voters are cut off");
        }
        if (primary.provenMissing().size() >= majority) {
            return voters.starved()
                    ? new Verdict.Silent()
                    : vouchedOr(voters, primary, "silent, but too few voters are cut off");
        }
        if (primary.restarting().size() >= majority) {
            return new Verdict.Restarting();
        }
        if (commits.stuckFor().compareTo(spec.failover().silence()) >= 0) {
            return new Verdict.Stuck(commits.stuckFor());
        }
        if (commits.diskFull().size() >= majority) {
            return new Verdict.DiskFull();
        }
        if (commits.readOnly().size() >= majority) {
            return new Verdict.ReadOnly();
        }
        if (logins.failing().isPositive()) {
            return new Verdict.NoLogins(logins.why());
        }
        if (!primary.refusing().isEmpty()) {
            return new Verdict.Suspected(List.copyOf(primary.refusing().keySet()));
        }
        if (primary.failing().isEmpty()) {
            return primary.alive().isEmpty()
                    ? new Verdict.Inconclusive("no fresh evidence about " + topology.primary())
                    : new Verdict.Healthy();
        }
        return vouchedOr(voters, primary, "not proven for long enough, or by too few vantages");
    }

    /**
     * Returns whether a majority of vantages cannot reach the primary, while its voters are still
     * connected but receive nothing. The primary is then either hung, or idle and cut off from the
     * vantages only. Making the voters reconnect shows which.
     */
    private static boolean unheard(
            ClusterSpec spec,
            PrimaryEvidence primary,
            VoterEvidence voters,
            CommitEvidence commits) {
        return primary.provenMissing().size() >= spec.failover().majority()
                && !voters.starved()
                && commits.dry().compareTo(spec.failover().silence()) >= 0;
    }

    /**
     * Returns whether new logins have failed for long enough to justify a failover. The voters are
     * then made to reconnect. If they are locked out like other clients, the primary becomes stuck;
     * if they can log in, it keeps serving.
     */
    private static boolean shut(ClusterSpec spec, LoginEvidence logins) {
        Duration patience = spec.failover().noLogins();
        return patience.isPositive() && logins.shut().compareTo(patience) >= 0;
    }

    /**
     * Returns the voters whose replication status the monitor role may not read, if only their
     * confirmation is missing to convict the primary.
     */
    private static Set<String> blinded(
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
                        && voters.blind(topology)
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
                    "refused twice by "
                            + primary.provenDead()
                            + ", voters cut off: "
                            + voters.cutOff();
            case Verdict.Silent s ->
                    "silent for "
                            + primary.provenMissing()
                            + ", voters cut off: "
                            + voters.cutOff();
            case Verdict.Stuck s ->
                    "answers, but no commit has gone through for "
                            + s.lasted().toMillis()
                            + " ms, voters heard: "
                            + voters.vouching();
            case Verdict.DiskFull d ->
                    "its server has no room to write to (53100), told to " + commits.diskFull();
            case Verdict.ReadOnly r ->
                    "its server takes no writes (25006), told to " + commits.readOnly();
            case Verdict.NoLogins n ->
                    (OwnRole.concerns(n.why())
                                    ? "the health-monitors, and perhaps everybody, get no new connection: "
                                    : "it serves whoever is connected, and lets nobody new in: ")
                            + n.why();
            case Verdict.Zombie z ->
                    "an old primary takes writes on a timeline of the past: " + z.nodes();
            case Verdict.Inconclusive i -> i.why();
            case Verdict.SplitBrain s -> "these take writes at once: " + s.writable();
            case Verdict.UnreachableFrom u ->
                    "missed by " + u.vantages() + ", heard by " + voters.vouching();
            case Verdict.Suspected s -> "refused at " + s.vantages();
            case Verdict.Restarting r -> "starting, stopping or recovering (57P03)";
            case Verdict.Healthy h -> "answers " + primary.alive();
        };
    }
}
