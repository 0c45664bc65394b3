package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.domain.request.RestartRequest.RestartStep;
import io.pgbaton.cluster.domain.request.RestartRequest.State;
import io.pgbaton.cluster.domain.request.RestartRequest.Step;
import io.pgbaton.coordinator.domain.restart.NextStart;
import io.pgbaton.coordinator.domain.restart.RestartCheck;
import io.pgbaton.coordinator.domain.restart.RestartPlan;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link RestartCheck} for the nodes that a rolling restart has not finished yet. Reading
 * the nodes' configuration can take several rounds of the decider.
 */
final class RemainingNodesCheck {

    /** How long a standby may take to replay the restart of its primary. */
    private static final Duration REPLAY_WAIT = Duration.ofSeconds(30);

    /** Ends a rolling restart. */
    @FunctionalInterface
    interface Ending {
        void end(RestartRequest request, State state, String why);
    }

    private final Supplier<CompletableFuture<Map<String, NextStart>>> reader;
    private final InstantSource clock;
    private final Ending ending;

    /** The read of the nodes' configuration that is in progress. */
    private @Nullable CompletableFuture<Map<String, NextStart>> reading;

    private boolean readingWanted;

    RemainingNodesCheck(
            Supplier<CompletableFuture<Map<String, NextStart>>> reader,
            InstantSource clock,
            Ending ending) {
        this.reader = reader;
        this.clock = clock;
        this.ending = ending;
    }

    /** Discards a read that the previous round did not wait for, so that no result is outdated. */
    void startRound() {
        if (!readingWanted) {
            reading = null;
        }
        readingWanted = false;
    }

    /**
     * Checks that the remaining nodes would start again, and ends the request if one would not.
     *
     * @return the check once it has passed; empty while the nodes are being read, or if it failed
     */
    Optional<RestartCheck> run(RestartRequest request, List<RestartStep> stops, RestartPlan plan) {
        CompletableFuture<Map<String, NextStart>> read = reading == null ? reader.get() : reading;
        readingWanted = !read.isDone();
        reading = read;
        if (readingWanted) {
            return Optional.empty();
        }
        State failed = request.waiting() ? State.REFUSED : State.STOPPED;
        if (read.isCompletedExceptionally()) {
            ending.end(
                    request,
                    failed,
                    "cannot check whether the nodes would start again: "
                            + read.exceptionNow().getMessage());
            return Optional.empty();
        }
        List<String> left =
                stops.stream()
                        .filter(stop -> stop.step() != Step.BACK)
                        .map(RestartStep::node)
                        .toList();
        RestartCheck usual = new RestartCheck(plan.spec(), plan.topology(), read.resultNow(), left);
        boolean primaryFirst =
                request.waiting()
                        ? usual.needsPrimaryFirst()
                        : request.current().filter(RestartStep::inPlace).isPresent();
        RestartCheck check =
                new RestartCheck(plan.spec(), plan.topology(), usual.nodes(), left, primaryFirst);
        if (!primaryFirst
                && stops.stream().anyMatch(RestartStep::inPlace)
                && left.stream().anyMatch(check::awaitsReplay)
                && clock.instant().isBefore(lastStep(request).plus(REPLAY_WAIT))) {
            return Optional.empty();
        }
        Optional<String> objection =
                check.objection()
                        .or(() ->
                                left.stream()
                                        .flatMap(node -> plan.restartObjection(node).stream())
                                        .findFirst());
        objection.ifPresent(why -> ending.end(request, failed, why));
        return objection.isPresent() ? Optional.empty() : Optional.of(check);
    }

    /** Returns when the rolling restart last made progress. */
    static Instant lastStep(RestartRequest request) {
        return request.stops().stream()
                .map(RestartStep::since)
                .filter(Objects::nonNull)
                .max(Instant::compareTo)
                .orElse(request.asked());
    }
}
