package io.pgbaton.operations.requests;

import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.OperatorRequest;
import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.domain.site.SiteActivationRequest;
import io.pgbaton.cluster.spec.DrainPolicy;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.operations.audit.OperationProgress;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationResult;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Polls an operation until it ends. The result is therefore available whichever instance executes
 * the operation, and whether or not Kafka is running.
 *
 * @param sleep waits for the given number of milliseconds
 */
public record OperationWait(ClusterOperations operations, InstantSource clock, LongConsumer sleep) {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(2);

    /** The time for a switchover's checkpoints and promotion, which may each take a minute. */
    private static final Duration SWITCHOVER_TIMEOUT = DEFAULT_TIMEOUT.plusMinutes(2);

    private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(30);

    /**
     * Requests an operation and waits for it; see {@link #await}.
     *
     * @param author the user to record
     */
    public OperationRecord run(
            OperationRequest request, String author, Consumer<OperationRecord> progress) {
        return await(operations.submit(request, author), progress);
    }

    /**
     * Returns the operation once it has ended. Cancels it if no service starts it in time. An
     * operation that has started continues if the caller stops waiting.
     *
     * @param progress called at each poll after the operation has started
     * @throws RequestFailedException if the operation does not start or end in time, or another
     *     request replaces it
     */
    public OperationRecord await(OperationRecord submitted, Consumer<OperationRecord> progress) {
        RequestHandler handler = RequestHandler.of(submitted);
        Instant began = clock.instant();
        while (true) {
            OperationRecord operation = poll(submitted.id());
            Duration waited = Duration.between(began, clock.instant());
            if (operation != null) {
                if (operation.result() == OperationResult.UNKNOWN) {
                    throw new RequestFailedException(
                            "the request was replaced by another %s; see pgbaton audit"
                                    .formatted(RequestHandler.noun(operation)));
                }
                if (operation.hasEnded()) {
                    return operation;
                }
                if (operation.request(OperatorRequest.class).wasStarted()) {
                    progress.accept(operation);
                } else if (waited.compareTo(Duration.ofSeconds(handler.startSeconds)) > 0) {
                    throw cancelUnstarted(operation, handler);
                }
            }
            if (waited.compareTo(timeout(operation == null ? submitted : operation)) > 0) {
                throw new RequestFailedException(
                        "the %s of %s %s; monitor it with pgbaton status"
                                .formatted(
                                        RequestHandler.noun(submitted),
                                        operations.cluster(),
                                        operation == null
                                                ? "may still be running"
                                                : "is still running"));
            }
            sleep.accept(handler.pollMillis);
        }
    }

    /** Returns null during an outage of etcd or the gateway, which may be over at the next poll. */
    private @Nullable OperationRecord poll(String id) {
        try {
            return operations.get(id);
        } catch (StoreUnavailable e) {
            return null;
        } catch (RequestFailedException e) {
            if (e.kind() == RequestFailedException.Kind.UNAVAILABLE) {
                return null;
            }
            throw e;
        }
    }

    private static Duration timeout(OperationRecord operation) {
        return switch (operation.request(OperatorRequest.class)) {
            case SwitchoverRequest r -> {
                SwitchoverRequest.Drain drain = DrainPolicy.DEFAULT.optionsFor(r);
                yield SWITCHOVER_TIMEOUT.plus(drain.timeout()).plus(drain.pause());
            }
            case SiteActivationRequest _ ->
                    DEFAULT_TIMEOUT.plus(SiteActivationRequest.MAX_PREPARATION);
            case RestartRequest _ -> RESTART_TIMEOUT;
            case BackupRun _, Restoration _ -> ChronoUnit.FOREVER.getDuration();
            default -> DEFAULT_TIMEOUT;
        };
    }

    /**
     * Cancels the operation, so that it cannot start after the caller has stopped waiting. Returns
     * the exception to throw.
     */
    private RequestFailedException cancelUnstarted(
            OperationRecord waiting, RequestHandler handler) {
        String outcome = "the request was canceled";
        try {
            operations.submit(
                    new OperationRequest.Cancel("not started in time", waiting.id(), true),
                    waiting.author());
        } catch (RequestFailedException e) {
            if (e.kind() != RequestFailedException.Kind.CONFLICT) {
                throw e;
            }
            outcome = "it is starting now, see " + handler.statusCommand;
        }
        OperationProgress progress = waiting.progress();
        return new RequestFailedException(
                "the %s of %s did not start within %d s: %s; %s"
                        .formatted(
                                RequestHandler.noun(waiting),
                                operations.cluster(),
                                handler.startSeconds,
                                progress != null && progress.serviceRunning()
                                        ? handler.busy
                                        : handler.missing,
                                outcome));
    }
}
