package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.coordinator.journal.Requests;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.host.NodeRestarts;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The hold that keeps a primary from being replaced while a rolling restart restarts it in place.
 * The hold expires by itself, and ends as soon as the primary's absence is more than the restart.
 */
final class InPlaceRestart {

    /** How long the primary may be down after {@code restart.command} has succeeded. */
    static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(15);

    /**
     * How long a primary whose pod is replaced may be declared failed, which includes its shutdown.
     */
    static final Duration POD_REPLACEMENT = Duration.ofMinutes(2);

    /** How long a restart that makes progress may prevent a failover. */
    static final Duration MAX_DURATION = Duration.ofMinutes(10);

    static final String AUTHOR = Hold.RESTART_AUTHOR;

    private final Requests requests;
    private final RecoveryContext context;
    private @Nullable Instant failedSince;

    InPlaceRestart(Requests requests, RecoveryContext context) {
        this.requests = requests;
        this.context = context;
    }

    void hold(RestartRequest request, String primary) {
        Instant now = context.clock().instant();
        failedSince = null;
        requests.hold(
                new Hold(
                        Hold.Kind.OPERATOR,
                        AUTHOR,
                        "%s is restarted in place for %s".formatted(primary, request.author()),
                        now,
                        now.plus(context.restart().maxDuration()).plus(STARTUP_TIMEOUT)));
    }

    /**
     * Keeps the hold from expiring, because the restart is making progress.
     *
     * @return false if the hold has ended, or may last no longer
     */
    boolean extend() {
        Instant now = context.clock().instant();
        Hold hold =
                requests.holdInForce(now).filter(held -> held.author().equals(AUTHOR)).orElse(null);
        if (hold == null || now.isAfter(hold.since().plus(MAX_DURATION))) {
            return false;
        }
        if (!hold.isActiveAt(now.plus(STARTUP_TIMEOUT))) {
            requests.hold(
                    new Hold(
                            hold.kind(),
                            AUTHOR,
                            hold.reason(),
                            hold.since(),
                            now.plus(STARTUP_TIMEOUT.multipliedBy(2))));
        }
        return true;
    }

    boolean isHolding() {
        return requests.hold().filter(hold -> hold.author().equals(AUTHOR)).isPresent();
    }

    /** Removes the hold, unless an operator has replaced it with another. */
    void release() {
        if (isHolding()) {
            requests.hold(null);
        }
    }

    /**
     * Returns why a failed primary is no longer waited for, or empty if the restart explains its
     * absence.
     *
     * @param ended the result of the restart; empty while it is running
     */
    Optional<String> failure(Verdict verdict, Optional<NodeRestarts.Ended> ended) {
        return context.restart().replacesPod() ? podFailure(ended) : commandFailure(verdict, ended);
    }

    /**
     * A pod that is replaced is silent, like one on a failed host, so only the time tells them
     * apart.
     */
    private Optional<String> podFailure(Optional<NodeRestarts.Ended> ended) {
        Instant now = context.clock().instant();
        if (failedSince == null) {
            failedSince = now;
        }
        return now.isAfter(failedSince.plus(POD_REPLACEMENT))
                ? Optional.of("its new pod did not accept connections in time")
                : ended.flatMap(NodeRestarts.Ended::problem);
    }

    /** A host that restarts its server refuses connections; it is not silent. */
    static Optional<String> commandFailure(Verdict verdict, Optional<NodeRestarts.Ended> ended) {
        if (!(verdict instanceof Verdict.Dead)) {
            return Optional.of("it is " + verdict.label());
        }
        return ended.flatMap(NodeRestarts.Ended::problem)
                .or(() ->
                        ended.filter(run -> run.timeSinceEnd().compareTo(STARTUP_TIMEOUT) > 0)
                                .map(_ -> "it did not accept connections in time"));
    }
}
