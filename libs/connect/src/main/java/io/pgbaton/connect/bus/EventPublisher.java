package io.pgbaton.connect.bus;

import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.retry.Backoff;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.Event;
import io.pgbaton.events.EventCodec;
import io.pgbaton.events.EventType;
import io.pgbaton.events.Topic;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.RetriableException;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Publishes events to Kafka on its own thread. {@link #publish} never blocks and never throws.
 * While Kafka is unreachable, events wait in a bounded queue, which drops observations first, and
 * are sent oldest first when Kafka is back. An event may be delivered twice, with the same {@code
 * ce_id}. Nothing is sent to a topic before it exists. If Kafka refuses to create a topic, its
 * events wait without delaying those of other topics.
 */
public final class EventPublisher implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(EventPublisher.class);
    private static final int CAPACITY = 10_000;
    private static final int IN_FLIGHT = 500;
    private static final Duration DEFERRAL_DELAY = Duration.ofMillis(500);
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration BACKOFF = Duration.ofMillis(200);
    private static final Duration RENEW_AFTER = Duration.ofSeconds(60);

    private final String source;
    private final Supplier<Producer<String, byte[]>> producers;
    private final TopicGate topics;
    private final boolean configured;
    private final Outbox outbox = new Outbox(CAPACITY);
    private final Semaphore inFlight = new Semaphore(IN_FLIGHT);
    private final Thread thread;
    private volatile boolean closed;
    private volatile Consumer<Envelope> delivered = _ -> {};
    private volatile @Nullable SigningKey key;
    private final LongAdder published = new LongAdder();
    private final Set<Topic> unauthorized = ConcurrentHashMap.newKeySet();
    private volatile long failingSince;
    private volatile boolean failing;
    private volatile boolean broken;

    /**
     * Starts connecting to Kafka in the background and returns immediately.
     *
     * @param source the CloudEvents source, {@code /pgbaton/<service>/<vantage or host>}
     */
    public EventPublisher(Brokers brokers, String source) {
        this(
                source,
                () -> new KafkaProducer<>(KafkaSettings.producer(brokers)),
                new Topics(brokers)::ensure,
                brokers.configured(),
                System::nanoTime);
    }

    EventPublisher(
            String source,
            Supplier<Producer<String, byte[]>> producers,
            Supplier<Topics.State> ensureTopics,
            boolean configured,
            LongSupplier nanoTime) {
        this.source = source;
        this.producers = producers;
        this.configured = configured;
        this.topics = new TopicGate(ensureTopics, outbox, nanoTime);
        this.thread = Thread.ofVirtual().name("event-publisher").start(this::run);
    }

    /** Queues an event to be sent as soon as possible, with the current time as its timestamp. */
    public void publish(Event event) {
        outbox.add(Envelope.of(source, Instant.now(), event));
    }

    /** Queues an event whose ID and source the caller has chosen. */
    public void publish(Envelope envelope) {
        outbox.add(envelope);
    }

    /** Sets the action to run for each event that Kafka acknowledges. The action must not block. */
    public void onDelivery(Consumer<Envelope> action) {
        delivered = action;
    }

    /**
     * Queues a low-priority event that reports no change, with the current time as its timestamp.
     * The event is sent together with the next normal event, or after half a second, unless a newer
     * event with the same subject replaces it first.
     */
    public void publishBatched(Event event) {
        outbox.addDeferred(Envelope.of(source, Instant.now(), event), DEFERRAL_DELAY);
    }

    /** Signs every event that is sent from now on. */
    public void signWith(SigningKey signing) {
        key = signing;
    }

    /** Returns the number of queued events. */
    public int queued() {
        return outbox.size();
    }

    /** Returns the number of events dropped since this publisher started. */
    public long dropped() {
        return outbox.dropped();
    }

    /** Returns the number of events that Kafka has acknowledged since this publisher started. */
    public long published() {
        return published.sum();
    }

    /** Returns whether the latest requests to Kafka failed or got no response. */
    public boolean failing() {
        return failing;
    }

    /** Sends the queued events for at most one second, and then stops the publisher. */
    @Override
    public void close() {
        closed = true;
        outbox.close();
        try {
            if (!thread.join(Duration.ofSeconds(1))) {
                thread.interrupt();
                thread.join(Duration.ofSeconds(1));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            while (!closed || outbox.sendable() > 0) {
                awaitTopics();
                Producer<String, byte[]> producer = open();
                try {
                    send(producer);
                } finally {
                    producer.close(Duration.ofMillis(500));
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("event publisher interrupted");
        }
    }

    /**
     * Waits until Kafka has responded once. A Kafka that is not configured is tried again only for
     * a new event.
     */
    private void awaitTopics() throws InterruptedException {
        Backoff retries =
                new Backoff(BACKOFF, configured ? TopicGate.RECHECK_INTERVAL : RENEW_AFTER);
        while (true) {
            long added = outbox.added();
            Optional<String> why = topics.check(failing);
            if (why.isEmpty()) {
                return;
            }
            failed(why.get());
            outbox.dropObservations();
            if (!configured) {
                outbox.awaitMoreThan(added);
            }
            Wait.sleepOrThrow(retries.next());
            outbox.dropObservations();
        }
    }

    private Producer<String, byte[]> open() throws InterruptedException {
        Backoff retries = new Backoff(BACKOFF, TopicGate.RECHECK_INTERVAL);
        while (true) {
            try {
                Producer<String, byte[]> producer = producers.get();
                broken = false;
                failingSince = System.nanoTime();
                return producer;
            } catch (KafkaException e) {
                failed(KafkaFailures.of(e));
                Wait.sleepOrThrow(retries.next());
            }
        }
    }

    /** Sends events until the publisher is closed or the producer must be recreated. */
    private void send(Producer<String, byte[]> producer) throws InterruptedException {
        warmUp(producer);
        while (!broken) {
            if (failing) {
                Wait.sleepOrThrow(BACKOFF);
            }
            topics.check(failing);
            if (!inFlight.tryAcquire(100, TimeUnit.MILLISECONDS)) {
                continue;
            }
            Outbox.Entry entry = outbox.take(POLL_TIMEOUT.toMillis());
            if (entry == null) {
                inFlight.release();
                if (closed) {
                    return;
                }
                continue;
            }
            if (broken) {
                inFlight.release();
                outbox.putBack(entry);
                return;
            }
            try {
                producer.send(record(entry.envelope()), (m, e) -> onSendResult(entry, e));
            } catch (RuntimeException e) {
                onSendResult(entry, e);
            }
        }
    }

    /** Fetches the topics' metadata in advance, so that the first event does not wait for it. */
    private void warmUp(Producer<String, byte[]> producer) {
        for (Topic topic : topics.usable()) {
            try {
                producer.partitionsFor(topic.kafkaName());
            } catch (KafkaException e) {
                LOG.debugf(
                        "Kafka topic metadata is not available yet topic=%s reason=%s",
                        topic.kafkaName(), e.getMessage());
                return;
            }
        }
    }

    /** Handles the result of sending one event. Runs on the producer's thread. */
    private void onSendResult(Outbox.Entry entry, @Nullable Exception e) {
        inFlight.release();
        if (e == null) {
            published.increment();
            delivered.accept(entry.envelope());
            unauthorized.remove(entry.topic());
            if (failing) {
                failing = false;
                LOG.infof(
                        "publishing events to Kafka works again queued=%d dropped=%d",
                        queued(), dropped());
            }
        } else if (e instanceof AuthorizationException) {
            outbox.drop();
            if (unauthorized.add(entry.topic())) {
                LOG.errorf(
                        "not authorized to write to a Kafka topic, so its events are dropped; grant the ACLs listed in docs/install/kafka.md topic=%s",
                        entry.topic().kafkaName());
            }
        } else if (isUnsendable(e)) {
            outbox.drop();
            LOG.errorf(
                    "dropping an event that cannot be sent to Kafka type=%s reason=%s",
                    EventType.of(entry.envelope().data()).type(), e);
        } else {
            broken = broken || !(e instanceof RetriableException);
            failed(KafkaFailures.of(e));
            outbox.putBack(entry);
        }
    }

    /**
     * Returns whether the failure is caused by the event itself rather than by the connection, so
     * that a retry cannot succeed.
     */
    private static boolean isUnsendable(Exception e) {
        return e instanceof RecordTooLargeException
                || e instanceof InvalidTopicException
                || e instanceof UncheckedIOException;
    }

    private void failed(String reason) {
        if (!failing) {
            failing = true;
            failingSince = System.nanoTime();
            LOG.warnf("cannot publish events to Kafka, buffering them reason=%s", reason);
        } else if (System.nanoTime() - failingSince > RENEW_AFTER.toNanos()) {
            broken = true;
        }
    }

    private ProducerRecord<String, byte[]> record(Envelope envelope) {
        ProducerRecord<String, byte[]> record =
                new ProducerRecord<>(
                        EventType.of(envelope.data()).topic().kafkaName(),
                        envelope.data().cluster(),
                        EventCodec.body(envelope));
        EventCodec.headers(envelope)
                .forEach((name, value) ->
                        record.headers().add(name, value.getBytes(StandardCharsets.UTF_8)));
        SigningKey signing = key;
        if (signing != null) {
            String signature = signing.sign(EventType.of(envelope.data()).type(), record.value());
            record.headers().add(SigningKey.HEADER, signature.getBytes(StandardCharsets.UTF_8));
        }
        return record;
    }
}
