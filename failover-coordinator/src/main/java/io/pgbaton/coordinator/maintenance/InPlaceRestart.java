package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.RestartRequest;
import io.pgbaton.coordinator.domain.Verdict;
import io.pgbaton.coordinator.journal.Requests;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The hold that keeps a primary from being replaced while a rolling restart restarts it in place.
 * The hold expires by itself, and ends as soon as the primary's absence is more than the restart.
 */
record InPlaceRestart(Requests requests) {

    /** How long the primary may be down after {@code restart.command} has succeeded. */
    static final Duration STARTUP = Duration.ofSeconds(15);

    private static final String AUTHOR = "pgbaton restart";

    /**
     * Sets the hold.
     *
     * @param command the timeout of {@code restart.command}
     */
    void hold(RestartRequest request, String primary, Instant now, Duration command) {
        requests.hold(
                new Hold(
                        Hold.Kind.OPERATOR,
                        AUTHOR,
                        "%s is restarted in place for %s".formatted(primary, request.author()),
                        now,
                        now.plus(command).plus(STARTUP)));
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
     * Returns why a convicted primary is no longer waited for, or empty if the restart explains its
     * absence. A host that restarts its server refuses connections; it is not silent.
     *
     * @param ended the result of the command; empty while it is running
     */
    static Optional<String> failure(Verdict verdict, Optional<RestartRuns.Ended> ended) {
        if (!(verdict instanceof Verdict.Dead)) {
            return Optional.of("it is " + verdict.label());
        }
        return ended.flatMap(RestartRuns.Ended::trouble)
                .or(
                        () ->
                                ended.filter(run -> run.timeSinceEnd().compareTo(STARTUP) > 0)
                                        .map(_ -> "it did not accept connections in time"));
    }
}
