package io.pgbaton.operations.eventtext;

import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;
import io.pgbaton.events.BackupCompleted;
import io.pgbaton.events.BackupFailed;
import io.pgbaton.events.DrillCompleted;
import io.pgbaton.events.DrillFailed;
import io.pgbaton.events.Event;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeRejoined;
import io.pgbaton.events.OperationRecorded;
import io.pgbaton.events.PoolApplied;
import io.pgbaton.events.PoolDrifted;
import io.pgbaton.events.PoolFailed;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.events.PoolPaused;
import io.pgbaton.events.PoolResumed;
import io.pgbaton.events.PrimaryJudged;
import io.pgbaton.events.RecoveryAborted;
import io.pgbaton.events.RecoveryAdvanced;
import io.pgbaton.events.RecoveryCompleted;
import io.pgbaton.events.RecoveryRefused;
import io.pgbaton.events.RecoveryStarted;
import io.pgbaton.events.TopologyChanged;
import io.pgbaton.events.UpgradeAdvanced;
import java.util.Locale;
import java.util.Optional;

/**
 * Summarizes an event in one plain sentence, for readers who do not know its fields. {@link
 * EventLine} shows all fields.
 */
public final class EventSummary {

    private EventSummary() {}

    /**
     * Returns the sentence for an event. Returns empty for observations and for the individual
     * steps of a recovery, which is reported as a whole.
     */
    public static Optional<String> of(Event event) {
        return switch (event) {
            case NodeObserved e -> Optional.empty();
            case PoolObserved e -> Optional.empty();
            case RecoveryAdvanced e -> Optional.empty();
            case TopologyChanged e -> Optional.of(commits(e));
            case PrimaryJudged e -> Optional.of(VerdictText.of(e.primary(), e.verdict()) + ".");
            case RecoveryStarted e ->
                    Optional.of(
                            "A %s from %s started."
                                    .formatted(e.kind().toLowerCase(Locale.ROOT), e.oldPrimary()));
            case RecoveryCompleted e ->
                    Optional.of(
                            "%s is the primary, %d ms after the %s started."
                                    .formatted(
                                            e.primary(),
                                            e.stepMillis().values().stream()
                                                    .mapToLong(Long::longValue)
                                                    .sum(),
                                            e.kind().toLowerCase(Locale.ROOT)));
            case RecoveryRefused e -> Optional.of("Refused: " + e.reason() + ".");
            case RecoveryAborted e -> Optional.of("Aborted: " + e.reason() + ".");
            case NodeRejoined e -> Optional.of(describeRejoin(e));
            case UpgradeAdvanced e -> Optional.of(sentence(e.text(), e.cluster()));
            case PoolPaused e -> Optional.of("Pool " + e.pool() + " paused its clients.");
            case PoolResumed e -> Optional.of("Pool " + e.pool() + " resumed its clients.");
            case PoolApplied e ->
                    Optional.of("Pool %s routes to %s.".formatted(e.pool(), e.target()));
            case PoolFailed e ->
                    Optional.of(
                            "Pool %s cannot be routed to the primary: %s."
                                    .formatted(e.pool(), e.reason()));
            case PoolDrifted e ->
                    Optional.of(
                            "Pool %s was changed outside pgbaton: %s."
                                    .formatted(e.pool(), e.found()));
            case AlertOpened e -> Optional.of(sentence(e.text(), e.subjectName()));
            case AlertResolved e ->
                    Optional.of("Resolved: alert %s for %s.".formatted(e.alert(), e.subjectName()));
            case BackupCompleted e -> Optional.of("A backup was taken.");
            case BackupFailed e -> Optional.of("A backup failed: " + e.reason() + ".");
            case DrillCompleted e -> Optional.of("A restore drill of the newest backup succeeded.");
            case OperationRecorded e ->
                    Optional.of(
                            "The operation \"%s\" by %s ended: %s."
                                    .formatted(
                                            e.operation(),
                                            e.author(),
                                            e.result().toLowerCase(Locale.ROOT)));
            case DrillFailed e ->
                    Optional.of("The newest backup cannot be restored: " + e.reason() + ".");
        };
    }

    private static String commits(TopologyChanged e) {
        return e.n() == 0
                ? "Commits on %s do not wait for any standby.".formatted(e.primary())
                : "Commits on %s wait for %d of %s."
                        .formatted(e.primary(), e.n(), String.join(", ", e.voters()));
    }

    private static String describeRejoin(NodeRejoined e) {
        NodeRejoined.Lost lost = e.lost();
        return "%s rejoined as a standby%s."
                .formatted(
                        e.node(),
                        lost == null || lost.transactions() == 0
                                ? ""
                                : ", discarding %d unreplicated transactions"
                                        .formatted(lost.transactions()));
    }

    /**
     * Turns a clause into a sentence by capitalizing it and adding a period. A clause that starts
     * with the given name is not capitalized.
     */
    public static String sentence(String clause, String name) {
        String begun =
                clause.isEmpty() || clause.startsWith(name)
                        ? clause
                        : clause.substring(0, 1).toUpperCase(Locale.ROOT) + clause.substring(1);
        return clause.endsWith(".") ? begun : begun + ".";
    }
}
