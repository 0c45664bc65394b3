package io.pgbaton.gateway.webhook;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.spec.ReceiverSpec;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.gateway.domain.Backlog;
import io.pgbaton.gateway.domain.Message;
import io.pgbaton.gateway.domain.RetryBackoff;
import io.pgbaton.operations.receivers.Delivery;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Delivers notifications to one receiver, one at a time.
 *
 * <ol>
 *   <li>The pending notifications are recomputed before each attempt, so the latest state wins.
 *   <li>A notification is retried until the receiver accepts it.
 *   <li>The delivery is then recorded. If the gateway dies before that, the notification is sent
 *       again with the same ID.
 * </ol>
 */
final class ReceiverWorker implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(ReceiverWorker.class);
    private static final Duration SLOW_TIMER = Duration.ofSeconds(30);

    /** How often a firing alert is resent to Alertmanager, as Prometheus does. */
    private static final Duration REPEAT_INTERVAL = Duration.ofMinutes(1);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    private final ReceiverSpec receiver;
    private final UnaryOperator<Map<String, FiringAlert>> alerts;
    private final Post post;
    private final DeliveryLog log;
    private final InstantSource clock;
    private final RetryBackoff backoff = new RetryBackoff();
    private final Semaphore wake = new Semaphore(0);
    private final Thread thread;
    private final Map<String, Instant> reportedAt = new HashMap<>();
    private @Nullable Delivery delivery;

    /**
     * @param alerts returns the firing alerts of all clusters, given those delivered to the
     *     receiver; both by path
     */
    ReceiverWorker(
            ReceiverSpec receiver,
            UnaryOperator<Map<String, FiringAlert>> alerts,
            Post post,
            DeliveryLog log,
            InstantSource clock) {
        this.receiver = receiver;
        this.alerts = alerts;
        this.post = post;
        this.log = log;
        this.clock = clock;
        this.thread = Thread.ofVirtual().name("receiver " + receiver.name()).start(this::run);
    }

    ReceiverSpec receiver() {
        return receiver;
    }

    /** Signals that the alerts may have changed. */
    void wake() {
        wake.release();
    }

    /** Stops the worker, interrupting a delivery in progress. */
    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(Duration.ofSeconds(2));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            while (true) {
                try {
                    serve(log.of(receiver.name()));
                } catch (RuntimeException e) {
                    LOG.errorf(
                            e,
                            "alert delivery failed unexpectedly, restarting the worker receiver=%s",
                            receiver.name());
                    Wait.sleepOrThrow(RETRY_DELAY);
                }
            }
        } catch (InterruptedException e) {
            LOG.debugf("alert delivery stopped receiver=%s", receiver.name());
        }
    }

    private void serve(Map<String, FiringAlert> reported) throws InterruptedException {
        while (true) {
            wake.drainPermits();
            List<Message> backlog =
                    Backlog.of(receiver, alerts.apply(reported), reported, this::forgotten);
            Optional<Message> due = backoff.nextDue(backlog, clock.instant());
            if (due.isPresent()) {
                sendMessage(due.get(), reported);
            } else {
                Duration pause = backoff.timeUntilNext(backlog, clock.instant()).orElse(SLOW_TIMER);
                boolean woken = wake.tryAcquire(pause.toMillis() + 1, TimeUnit.MILLISECONDS);
                LOG.tracef("receiver=%s woken=%s", receiver.name(), woken);
            }
        }
    }

    private boolean forgotten(String path) {
        Instant last = reportedAt.getOrDefault(path, Instant.EPOCH);
        return receiver.format() == ReceiverSpec.Format.ALERTMANAGER
                && !clock.instant().isBefore(last.plus(REPEAT_INTERVAL));
    }

    private void sendMessage(Message message, Map<String, FiringAlert> reported)
            throws InterruptedException {
        Post.Answer answer = post.send(receiver, message);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        Instant now = clock.instant();
        switch (answer) {
            case Post.Answer.Accepted accepted -> {
                backoff.recordAccepted();
                reportedAt.compute(message.path(), (path, last) -> message.over() ? null : now);
                @Nullable FiringAlert next = message.over() ? null : message.alert();
                if (!Objects.equals(next, reported.get(message.path()))) {
                    log.recordDelivered(receiver.name(), message.path(), next);
                }
                reported.compute(message.path(), (path, before) -> next);
                recordDeliveryStatus(null, now);
            }
            case Post.Answer.Refused refused -> {
                backoff.recordRejection(message, now);
                recordDeliveryStatus(refused.why(), now);
            }
            case Post.Answer.Failed failed -> {
                backoff.recordFailure(now, failed.pause());
                recordDeliveryStatus(failed.why(), now);
            }
        }
    }

    /** Logs and records the delivery status, but only when it changes and not on every retry. */
    private void recordDeliveryStatus(@Nullable String problem, Instant now)
            throws InterruptedException {
        Delivery before = delivery;
        if (before != null && Objects.equals(problem, before.trouble())) {
            return;
        }
        if (problem == null) {
            LOG.infof("alert delivery succeeded receiver=%s", receiver.name());
        } else {
            LOG.warnf(
                    "alert delivery failed, retrying receiver=%s reason=%s",
                    receiver.name(), problem);
        }
        boolean goesOn = problem != null && before != null && before.trouble() != null;
        Delivery next = new Delivery(before != null && goesOn ? before.since() : now, problem);
        delivery = next;
        log.recordStatus(receiver.name(), next);
    }
}
