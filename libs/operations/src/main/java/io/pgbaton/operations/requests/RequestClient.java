package io.pgbaton.operations.requests;

import io.pgbaton.cluster.domain.request.OperatorRequest;
import io.pgbaton.cluster.spec.Quantity;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.operations.audit.OperationDetails;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes one cluster's requests to etcd, each together with its entry in the audit log.
 *
 * @param clock the source of the requests' timestamps
 */
record RequestClient(Store store, String cluster, InstantSource clock) {

    Instant now() {
        return clock.instant();
    }

    AuditLog log() {
        return new AuditLog(store, cluster);
    }

    /**
     * Returns the record of a new operation.
     *
     * @param options pairs of a name and a value for its summary; a null, false or empty value is
     *     omitted
     */
    OperationRecord record(OperationType type, Requester requester, @Nullable Object... options) {
        List<String> words = new ArrayList<>();
        for (int i = 0; i < options.length; i += 2) {
            Object value =
                    options[i + 1] instanceof Collection<?> many
                            ? many.stream()
                                    .map(String::valueOf)
                                    .sorted()
                                    .collect(Collectors.joining(","))
                            : options[i + 1];
            if (value != null && !value.equals(false) && !value.equals("")) {
                words.add(options[i] + (value.equals(true) ? "" : "=" + value));
            }
        }
        return OperationRecord.of(type, requester, now(), String.join(" ", words));
    }

    /**
     * Stores a new request.
     *
     * @param blocks tests whether the stored request prevents a new one
     * @param advice says what to do about such a request
     * @throws RequestFailedException if another request blocks this one, or was stored concurrently
     */
    <T extends OperatorRequest> OperationRecord submit(
            OperationRecord operation,
            Requester requester,
            Key<T> key,
            T request,
            Predicate<T> blocks,
            Function<T, String> advice) {
        String noun = RequestHandler.noun(operation);
        Optional<Versioned<T>> before = store.get(key);
        if (before.isPresent() && blocks.test(before.get().value())) {
            T known = before.get().value();
            throw new RequestFailedException(
                    "a %s of %s was already requested by %s; %s"
                            .formatted(noun, cluster, known.author(), advice.apply(known)));
        }
        return log().submit(operation, requester, key, before, request)
                .orElseThrow(() ->
                        new RequestFailedException(
                                "another %s of %s was requested at the same time; check it with %s"
                                        .formatted(
                                                noun,
                                                cluster,
                                                RequestHandler.of(operation).statusCommand)));
    }

    /**
     * Updates the stored request, for example to cancel it, and records that as a finished
     * operation.
     *
     * @param next computes the replacement, or throws if the change does not apply to the stored
     *     request
     */
    <T extends OperatorRequest> OperationRecord change(
            OperationRecord operation,
            Requester requester,
            Key<T> key,
            Function<Optional<T>, T> next) {
        // Retry on a conflict: the service keeps writing its progress to the same key.
        while (log().find(requester.id()).isEmpty()) {
            Optional<Versioned<T>> found = store.get(key);
            T changed = next.apply(found.map(Versioned::value));
            OperationRecord finished = operation.withDetails(OperationDetails.of(changed));
            if (log().commit(finished, requester, List.of(Change.put(key, found, changed)))) {
                return finished;
            }
        }
        throw new RequestFailedException(
                "the operation " + requester.id() + " was submitted twice");
    }

    /**
     * Checks that the primary has not changed since the caller read the cluster's state.
     *
     * @param expected the epoch that the caller read; null to skip the check
     */
    void requireEpoch(@Nullable Long expected) {
        if (expected == null) {
            return;
        }
        long current =
                store.get(Key.topology(cluster))
                        .map(found -> found.value().epoch().number())
                        .orElse(0L);
        if (current != expected) {
            throw new RequestFailedException(
                    "cluster %s is in epoch %d, not %d, so its primary may have changed; check its status, then try again"
                            .formatted(cluster, current, expected));
        }
    }

    /**
     * Parses a duration in a request.
     *
     * @throws RequestFailedException if the text is not a duration within the limits
     */
    static Duration duration(String field, String text, Duration least, Duration most) {
        return Quantity.lenientDuration(text)
                .filter(length -> length.compareTo(least) >= 0 && length.compareTo(most) <= 0)
                .orElseThrow(() ->
                        RequestFailedException.invalid(
                                "%s must be a duration between %s and %s"
                                        .formatted(
                                                field,
                                                Quantity.format(least),
                                                Quantity.format(most))));
    }
}
