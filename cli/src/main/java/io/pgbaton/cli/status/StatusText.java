package io.pgbaton.cli.status;

import io.pgbaton.cli.Table;
import io.pgbaton.cli.Times;
import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.store.CurrentVerdict;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.operations.status.ClusterStatus;
import io.pgbaton.operations.status.Headline;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats a {@link ClusterStatus} as text. */
final class StatusText {

    static final String NO_QUORUM =
            "etcd has no quorum: pgbaton cannot fail over and demotes no primary; a running primary keeps"
                    + " serving clients, but a failed one is not replaced";

    private StatusText() {}

    static String of(ClusterStatus status) {
        List<String> parts = new ArrayList<>();
        if (status.quorum()) {
            parts.add(String.join("\n", summary(status)));
        }
        parts.add(String.join("\n", head(status)));
        parts.add(nodes(status));
        if (!status.slots().isEmpty()) {
            parts.add(slots(status));
        }
        if (!status.pools().isEmpty()) {
            parts.add(pools(status));
        }
        if (!status.vantages().isEmpty()) {
            parts.add("monitors  " + vantages(status) + withoutFallback(status));
        }
        if (!status.notes().isEmpty()) {
            parts.add(
                    status.notes().stream()
                            .map(n -> "note: " + n)
                            .collect(Collectors.joining("\n")));
        }
        return String.join("\n\n", parts);
    }

    /**
     * Returns the opening lines: whether clients can write, and what one more failure would do. The
     * web page starts with the same text.
     */
    private static List<String> summary(ClusterStatus status) {
        List<String> lines = new ArrayList<>();
        lines.add(Headline.of(status).text());
        FailureForecast forecast = status.outlook();
        if (forecast != null) {
            lines.addAll(forecast.describe());
        }
        return lines;
    }

    private static List<String> head(ClusterStatus status) {
        List<String> lines = new ArrayList<>();
        Topology topology = status.topology();
        if (!status.quorum()) {
            lines.add("cluster " + status.cluster() + ", as observed by the health-monitors");
            status.demotionExplanation().ifPresent(lines::add);
            return lines;
        }
        if (topology == null) {
            lines.add("cluster " + status.cluster() + ": declared, not adopted yet");
        } else {
            lines.add(
                    "cluster %s: epoch %s, primary %s, timeline %d"
                            .formatted(
                                    status.cluster(),
                                    topology.epoch(),
                                    topology.primary(),
                                    topology.timeline()));
            lines.add(
                    "since     "
                            + Times.since(topology.since(), status.at())
                            + ": "
                            + topology.why());
            lines.add(
                    "rule      "
                            + rule(
                                    topology.ruleWasEdited()
                                            ? topology.rule()
                                            : topology.effectiveRule())
                            + (status.degraded() ? ", DEGRADED" : ""));
            QuorumRule pending = topology.pending();
            if (pending != null) {
                lines.add("pending   " + rule(pending));
            }
        }
        lines.add("decider   " + decider(status));
        lines.addAll(events(status));
        return lines;
    }

    private static List<String> events(ClusterStatus status) {
        List<String> lines = new ArrayList<>();
        CurrentVerdict verdict = status.verdict();
        if (verdict != null) {
            lines.add(
                    "VERDICT   %s for %s since %s: %s (docs/reference/alerts.md#%s)"
                            .formatted(
                                    verdict.verdict(),
                                    verdict.primary(),
                                    Times.since(verdict.since(), status.at()),
                                    verdict.reason(),
                                    verdict.verdict()));
        }
        Suspicion suspicion = status.suspicion();
        if (suspicion != null) {
            lines.add(
                    "SUSPECTED %s since %s, by vantage %s"
                            .formatted(
                                    suspicion.primary(),
                                    Times.since(suspicion.since(), status.at()),
                                    String.join(", ", suspicion.vantages())));
        }
        Journal journal = status.journal();
        if (journal != null) {
            lines.add("RECOVERY  " + journal(journal, status));
        }
        Restoration restoration = status.restoration();
        if (restoration != null) {
            lines.add(
                    "RESTORE   requested by %s at %s; to cancel: pgbaton restore --cancel"
                            .formatted(
                                    restoration.author(),
                                    Times.since(restoration.asked(), status.at())));
        }
        ClusterStatus.UpgradeLine upgrade = status.majorUpgrade();
        if (upgrade != null) {
            lines.add("UPGRADE   " + upgrade.text());
        }
        SwitchoverRequest asked = status.switchover();
        if (asked != null) {
            lines.add("REQUESTED " + describeSwitchover(asked, status));
        }
        ForcedFailoverRequest ordered = status.failover();
        if (ordered != null) {
            lines.add(
                    "REQUESTED failover"
                            + (ordered.to() == null ? "" : " to " + ordered.to())
                            + " "
                            + ordered.describe()
                            + (ordered.waiting()
                                    ? ", not started"
                                    : ", running as epoch " + ordered.epoch()));
        }
        RestartRequest restart = status.restart();
        if (restart != null) {
            lines.add("RESTART   by " + restart.author() + ", " + describeRestartStep(restart));
        }
        ParameterReport parameters = status.parameters();
        if (parameters != null) {
            parameters.lines().forEach(line -> lines.add("SETTINGS  " + line));
        }
        Hold hold = status.hold();
        if (hold != null) {
            lines.add("HELD      " + hold(hold, status));
        }
        Refusal refusal = status.refusal();
        if (refusal != null) {
            lines.add(refusal(refusal, status));
        }
        // Skip the alert for the refusal, which is already shown above in more detail.
        status.alerts().stream()
                .filter(alert -> refusal == null || !refusal.veto().equals(alert.alert()))
                .map(alert ->
                        "ALERT     %s, since %s: %s (docs/%s)"
                                .formatted(
                                        alert.alert(),
                                        Times.since(alert.since(), status.at()),
                                        alert.text(),
                                        AlertKind.Page.locate(alert.runbook())))
                .forEach(lines::add);
        lines.addAll(RejoinLines.of(status));
        return lines;
    }

    private static String rule(QuorumRule rule) {
        String voters = String.join(", ", rule.voters());
        return rule.synchronous()
                ? "ANY " + rule.n() + " of " + voters
                : "asynchronous (n = 0): commits do not wait for " + voters + " and may be lost";
    }

    private static String decider(ClusterStatus status) {
        Member decider = status.decider();
        return decider == null
                ? "none: no failover is possible until a failover-coordinator is running"
                : decider.id()
                        + " at "
                        + decider.address()
                        + " since "
                        + Times.since(decider.since(), status.at());
    }

    private static String journal(Journal journal, ClusterStatus status) {
        Journal.Candidate candidate = journal.candidate();
        return "epoch %s, %s from %s%s: %s, began %s: %s"
                .formatted(
                        journal.epoch(),
                        journal.kind().name().toLowerCase(Locale.ROOT),
                        journal.oldPrimary(),
                        candidate == null ? "" : " to " + candidate.node(),
                        journal.phase(),
                        Times.since(journal.began(), status.at()),
                        journal.reason());
    }

    private static String describeSwitchover(SwitchoverRequest asked, ClusterStatus status) {
        return "switchover%s by %s%s, %s"
                .formatted(
                        asked.to() == null ? "" : " to " + asked.to(),
                        asked.author(),
                        asked.notBefore() == null
                                ? ""
                                : " at " + Times.until(asked.notBefore(), status.at()),
                        asked.state() == SwitchoverRequest.State.RUNNING
                                ? "running as epoch " + asked.epoch()
                                : "not started; to cancel: pgbaton switchover --cancel");
    }

    private static String describeRestartStep(RestartRequest restart) {
        return restart.current()
                        .map(stop ->
                                stop.node() + " " + stop.step().name().toLowerCase(Locale.ROOT))
                        .orElse("not started")
                + "; to cancel: pgbaton restart --cancel";
    }

    private static String hold(Hold hold, ClusterStatus status) {
        String until =
                hold.until() == null
                        ? "until released"
                        : "until " + Times.until(hold.until(), status.at());
        return switch (hold.kind()) {
            case OPERATOR, FLEET_BUDGET ->
                    "by "
                            + hold.author()
                            + " "
                            + until
                            + ": "
                            + hold.reason()
                            + "; to end the hold: pgbaton release";
            case AFTER_FAILOVER ->
                    "after a failover, "
                            + until
                            + ": "
                            + hold.reason()
                            + "; to acknowledge: pgbaton release";
        };
    }

    private static String refusal(Refusal refusal, ClusterStatus status) {
        StringBuilder text =
                new StringBuilder("refused   ")
                        .append(refusal.veto())
                        .append(" at ")
                        .append(Times.since(refusal.at(), status.at()))
                        .append(": ")
                        .append(refusal.reason());
        new TreeMap<>(refusal.nodes())
                .forEach((node, why) -> text.append("\n            " + node + ": " + why));
        return text.toString();
    }

    private static String nodes(ClusterStatus status) {
        Table table =
                new Table(
                        "NODE",
                        "ROLE",
                        "REGION",
                        "STATE",
                        ">TIMELINE",
                        ">LAG BYTES",
                        ">LAG SECONDS",
                        ">EPOCH",
                        ">REPLAY BYTES");
        for (ClusterStatus.NodeLine n : status.nodes()) {
            Double lag = n.lagSeconds();
            table.row(
                    n.node(),
                    n.role().toString(),
                    n.region(),
                    n.state().toString(),
                    shown(n.timeline()),
                    shown(n.lagBytes()),
                    lag == null ? "-" : String.format(Locale.ROOT, "%.1f", Math.max(0, lag)),
                    shown(n.promised()),
                    shown(n.replayBytes()));
        }
        return table.toString();
    }

    private static String slots(ClusterStatus status) {
        Table table = new Table("LOGICAL SLOT", "STATE");
        for (ClusterStatus.SlotLine line : status.slots()) {
            table.row(
                    line.slot(),
                    line.reason() == null ? "synchronized" : "NOT SYNCHRONIZED: " + line.reason());
        }
        return table.toString();
    }

    private static String pools(ClusterStatus status) {
        Table table = new Table("POOL", "TYPE", "TARGET", ">EPOCH", "STATE");
        for (ClusterStatus.PoolLine p : status.pools()) {
            table.row(
                    p.pool(), p.type(), shown(p.target()), shown(p.epoch()), p.state().toString());
        }
        return table.toString();
    }

    private static String vantages(ClusterStatus status) {
        return status.vantages().stream()
                .map(v ->
                        v.vantage()
                                + ": "
                                + (v.alive().isEmpty() ? "NONE" : String.join(" ", v.alive())))
                .collect(Collectors.joining("; "));
    }

    private static String withoutFallback(ClusterStatus status) {
        String unsigned =
                status.vantages().stream()
                        .filter(vantage -> Boolean.FALSE.equals(vantage.kafkaFallback()))
                        .map(ClusterStatus.VantageLine::vantage)
                        .collect(Collectors.joining(", "));
        return unsigned.isEmpty()
                ? ""
                : "\n          the Kafka fallback is off for %s: Kafka is not configured there"
                        .formatted(unsigned);
    }

    private static String shown(@Nullable Object value) {
        return value == null ? "-" : value.toString();
    }
}
