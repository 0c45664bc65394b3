package io.pgbaton.operations.status;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.VerdictKind;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.domain.site.SiteReport;
import io.pgbaton.cluster.store.CurrentVerdict;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.operations.eventtext.EventSummary;
import io.pgbaton.operations.eventtext.VerdictText;
import io.pgbaton.operations.status.NodeCondition.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A short summary of a cluster's state: which node accepts writes, or why none does. */
public record Headline(Tone tone, String text) {

    /** The states of a node that does not respond to the health-monitors. */
    private static final Set<Kind> UNRESPONSIVE = Set.of(Kind.DOWN, Kind.SILENT, Kind.UNKNOWN);

    private static final Set<Kind> WRITABLE = Set.of(Kind.WRITABLE, Kind.STRAY_WRITABLE);

    /** How urgently the state needs an operator's attention, most urgent first. */
    public enum Tone {
        /** An operator must act. */
        TROUBLE,
        /** pgbaton is carrying out an operation. */
        BUSY,
        /** The cluster works, but not as declared. */
        WARNING,
        GOOD
    }

    /** Summarizes a cluster's current status. */
    public static Headline of(ClusterStatus status) {
        Topology topology = status.topology();
        Journal journal = status.journal();
        CurrentVerdict verdict = status.verdict();
        Suspicion suspicion = status.suspicion();
        Optional<FiringAlert> unknown = firing(status, AlertKind.STATUS_UNKNOWN);
        if (unknown.isPresent()) {
            return new Headline(Tone.TROUBLE, unknown.get().text());
        }
        if (!status.quorum()) {
            return new Headline(Tone.TROUBLE, withoutStore(status));
        }
        if (status.restoration() != null) {
            return new Headline(Tone.BUSY, restoring(status.restoration()));
        }
        Refusal refusal = status.refusal();
        if (topology != null && refusal != null && refusal.veto().equals(Refusal.ETCD_BEHIND)) {
            return new Headline(Tone.TROUBLE, behind(status, refusal));
        }
        SiteReport site = status.site();
        if (site != null
                && site.role() != SiteReport.Role.SERVES
                && (journal == null || journal.handingOverSite())) {
            return forInactiveSite(status, site);
        }
        if (journal != null) {
            return refusal != null
                            && refusal.epoch().equals(journal.epoch())
                            && refusal.at().isAfter(journal.began())
                    ? new Headline(
                            Tone.TROUBLE,
                            "%s This step is blocked: %s."
                                    .formatted(moving(journal), refusal.reason()))
                    : new Headline(Tone.BUSY, moving(journal));
        }
        if (topology == null) {
            return adoption(status);
        }
        Optional<FiringAlert> waiting = firing(status, AlertKind.NO_WRITES);
        if (waiting.isPresent()) {
            return new Headline(
                    Tone.TROUBLE, EventSummary.sentence(waiting.get().text(), topology.primary()));
        }
        if (verdict != null) {
            return new Headline(
                    verdict.is(VerdictKind.UNREACHABLE_FROM) ? Tone.WARNING : Tone.TROUBLE,
                    judged(verdict, status.refusal()));
        }
        if (suspicion != null) {
            return new Headline(
                    Tone.BUSY,
                    suspicion.primary()
                            + " may be down: clients are paused until that is decided.");
        }
        Optional<FiringAlert> unproven = firing(status, AlertKind.WRITES_UNPROVEN);
        if (unproven.isPresent()) {
            return new Headline(
                    Tone.WARNING, EventSummary.sentence(unproven.get().text(), topology.primary()));
        }
        Optional<String> unwritable = unwritablePrimaryState(topology, status.nodes());
        if (unwritable.isPresent()) {
            return new Headline(
                    Tone.TROUBLE,
                    "%s is the recorded primary, but accepts no writes: it is %s."
                            .formatted(topology.primary(), unwritable.get()));
        }
        if (status.decider() == null) {
            return new Headline(
                    Tone.TROUBLE,
                    topology.primary()
                            + " is the primary. No failover-coordinator is running, so no failover is"
                            + " possible.");
        }
        return headlineOfNodes(status, topology);
    }

    /**
     * Returns whether clients can write, as far as is known: no failover or switchover is in
     * progress, and nothing indicates that commits hang.
     */
    public static boolean writable(ClusterStatus status) {
        Topology topology = status.topology();
        CurrentVerdict verdict = status.verdict();
        SiteReport site = status.site();
        return topology != null
                && (site == null || site.writable(topology.primary(), status.at()))
                && status.journal() == null
                && status.restoration() == null
                && unwritablePrimaryState(topology, status.nodes()).isEmpty()
                && (verdict == null || verdict.is(VerdictKind.UNREACHABLE_FROM))
                && status.alerts().stream().noneMatch(AlertKind.NO_WRITES::matches)
                && status.nodes().stream()
                        .noneMatch(n -> n.node().equals(topology.primary()) && isDownOrUnknown(n));
    }

    /** Returns the state of the topology's primary if it responds but cannot accept writes. */
    static Optional<String> unwritablePrimaryState(
            Topology topology, List<ClusterStatus.NodeLine> nodes) {
        for (ClusterStatus.NodeLine node : nodes) {
            if (node.node().equals(topology.primary())) {
                if (node.role() == NodeRole.PRIMARY_IN_RECOVERY) {
                    return Optional.of("in recovery");
                }
                return switch (node.state().kind()) {
                    case FENCED -> Optional.of("fenced");
                    case READ_ONLY -> Optional.of("read-only");
                    default -> Optional.empty();
                };
            }
        }
        return Optional.empty();
    }

    private static Optional<FiringAlert> firing(ClusterStatus status, AlertKind kind) {
        return status.alerts().stream().filter(kind::matches).findFirst();
    }

    private static String behind(ClusterStatus status, Refusal refusal) {
        List<String> writable =
                status.nodes().stream()
                        .filter(node -> WRITABLE.contains(node.state().kind()))
                        .map(ClusterStatus.NodeLine::node)
                        .toList();
        return "No failover is possible: %s. The health-monitors see %s accepting writes."
                .formatted(
                        refusal.reason(),
                        writable.isEmpty() ? "no node" : String.join(" and ", writable));
    }

    /** Returns whether a node is down, unresponsive or in an unknown state. */
    public static boolean isDownOrUnknown(ClusterStatus.NodeLine node) {
        return UNRESPONSIVE.contains(node.state().kind());
    }

    private static Headline headlineOfNodes(ClusterStatus status, Topology topology) {
        List<ClusterStatus.NodeLine> gone =
                status.nodes().stream().filter(Headline::isDownOrUnknown).toList();
        if (gone.stream().anyMatch(node -> node.node().equals(topology.primary()))) {
            return new Headline(
                    Tone.TROUBLE,
                    topology.primary() + " is the recorded primary, but does not respond.");
        }
        StringBuilder text = new StringBuilder(topology.primary() + " is the primary; ");
        int voters = topology.rule().voters().size();
        text.append(
                topology.effectiveRule().synchronous()
                        ? "each commit waits for %d of %d %s."
                                .formatted(
                                        topology.rule().n(),
                                        voters,
                                        voters == 1 ? "standby" : "standbys")
                        : topology.ruleWasEdited()
                                ? "it may have commits that no standby has."
                                : "commits do not wait for any standby, and may be lost if it fails.");
        gone.forEach(node -> text.append(" %s is %s.".formatted(node.node(), node.state())));
        SiteReport site = status.site();
        if (site != null) {
            text.append(' ').append(site.describe(status.at()));
        }
        boolean critical = status.alerts().stream().anyMatch(a -> a.hasSeverity(Severity.CRITICAL));
        boolean wanting = status.degraded() || !status.alerts().isEmpty() || !gone.isEmpty();
        return new Headline(
                critical ? Tone.TROUBLE : wanting ? Tone.WARNING : Tone.GOOD, text.toString());
    }

    /** Returns the headline for a site that is not the active one. */
    private static Headline forInactiveSite(ClusterStatus status, SiteReport site) {
        boolean follows =
                site.role() == SiteReport.Role.FOLLOWS
                        && site.otherAnswers()
                        && site.validAt(status.at());
        boolean critical = status.alerts().stream().anyMatch(a -> a.hasSeverity(Severity.CRITICAL));
        boolean wanting =
                !status.alerts().isEmpty()
                        || status.nodes().stream().anyMatch(Headline::isDownOrUnknown);
        Tone tone =
                site.role() == SiteReport.Role.GIVES && !critical
                        ? Tone.BUSY
                        : !follows || critical ? Tone.TROUBLE : wanting ? Tone.WARNING : Tone.GOOD;
        return new Headline(tone, site.describe(status.at()));
    }

    private static Headline adoption(ClusterStatus status) {
        Refusal refusal = status.refusal();
        return refusal == null
                ? new Headline(Tone.BUSY, "The cluster is declared, but not adopted yet.")
                : new Headline(
                        Tone.TROUBLE,
                        "The cluster is declared, but its adoption was refused: "
                                + refusal.reason());
    }

    private static String restoring(Restoration restoration) {
        String activity = restoration.answer();
        return "The cluster is being restored to %s, and accepts no writes%s."
                .formatted(
                        restoration.recoveryTarget().describe(),
                        activity == null ? "" : ": " + activity);
    }

    private static String moving(Journal journal) {
        Journal.Candidate candidate = journal.candidate();
        String phase = journal.phase().name().toLowerCase(Locale.ROOT);
        return candidate == null
                ? "Replacing the primary %s (phase: %s).".formatted(journal.oldPrimary(), phase)
                : "Replacing the primary %s with %s (phase: %s)."
                        .formatted(journal.oldPrimary(), candidate.node(), phase);
    }

    private static String judged(CurrentVerdict verdict, @Nullable Refusal refusal) {
        String primary = verdict.primary();
        String found = VerdictText.of(primary, verdict.verdict());
        return refusal == null
                ? found + ": " + verdict.reason() + "."
                : found + ", and no standby is being promoted: " + refusal.reason() + ".";
    }

    private static String withoutStore(ClusterStatus status) {
        String seen =
                status.nodes().stream()
                        .filter(node -> node.role().isPrimary())
                        .findFirst()
                        .map(node ->
                                "The health-monitors see " + node.node() + " accepting writes. ")
                        .orElseGet(() ->
                                status.demotionExplanation().map(text -> text + " ").orElse(""));
        return seen
                + "etcd has no quorum: pgbaton cannot promote or demote any node, so no failover is"
                + " possible. Start the etcd members.";
    }
}
