package io.pgbaton.operations.receivers;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The delivery status of an alert receiver.
 *
 * @param since the time of the last successful delivery, or of the first failure if deliveries are
 *     failing
 * @param trouble why delivery fails and what to do; null if the last notification was accepted
 */
public record Delivery(Instant since, @Nullable String trouble) {}
