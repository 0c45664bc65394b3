package io.pgbaton.gateway.events;

import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.bus.EventRecord;
import io.pgbaton.connect.bus.Fetches;
import io.pgbaton.connect.bus.KafkaSettings;
import io.pgbaton.events.MalformedEvent;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.subscription.Cancellable;
import io.smallrye.reactive.messaging.kafka.KafkaClientService;
import io.smallrye.reactive.messaging.kafka.KafkaConsumer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Reads the Kafka topics from their beginning into an {@link EventBuffer} that all subscribers
 * share.
 */
@ApplicationScoped
public class TopicReader {

    private static final Logger LOG = Logger.getLogger(TopicReader.class);
    private static final String CHANNEL = "events";
    private static final int PER_TOPIC = 2_000;
    private static final Duration SILENCE_THRESHOLD = Duration.ofSeconds(5);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    private final EventBuffer buffer = new EventBuffer(PER_TOPIC, InstantSource.system());
    private final KafkaClientService clients;
    private final Multi<ConsumerRecord<String, byte[]>> records;
    private final Brokers brokers;
    private final String bootstrap;
    private volatile @Nullable Thread beginning;
    private volatile @Nullable Cancellable reading;
    private @Nullable Fetches fetches;
    private long contactAt;

    TopicReader(
            KafkaClientService clients,
            @Channel(CHANNEL) Multi<ConsumerRecord<String, byte[]>> records,
            @ConfigProperty(name = "kafka.bootstrap.servers") Optional<String> configured) {
        this.brokers = Brokers.orDefault(configured, Map.of());
        this.bootstrap = brokers.bootstrap();
        this.clients = clients;
        this.records = records;
    }

    /**
     * Starts reading as soon as a broker's host name resolves. Kafka's client fails permanently if
     * none does.
     */
    void startReading(@Observes StartupEvent event) {
        tryStart();
    }

    /** Returns whether this call has started the reading, which needs a Kafka that may exist. */
    private synchronized boolean tryStart() {
        if (beginning != null || !KafkaSettings.mayExist(brokers)) {
            return false;
        }
        beginning = Thread.ofVirtual().name("events-begin").start(this::read);
        return true;
    }

    void end(@Observes ShutdownEvent event) {
        Thread waiting = beginning;
        if (waiting != null) {
            waiting.interrupt();
        }
        Cancellable open = reading;
        if (open != null) {
            open.cancel();
        }
    }

    private void read() {
        try {
            if (!resolvable()) {
                LOG.warnf(
                        "cannot resolve any Kafka broker's host name, retrying kafka=%s",
                        bootstrap);
            }
            while (!resolvable()) {
                Wait.sleepOrThrow(RETRY_DELAY);
            }
            reading =
                    records.subscribe()
                            .with(
                                    this::remember,
                                    e ->
                                            LOG.errorf(
                                                    e,
                                                    "stopped reading events from Kafka; correct"
                                                            + " kafka.bootstrap.servers and restart"
                                                            + " the gateway kafka=%s",
                                                    bootstrap));
        } catch (InterruptedException e) {
            LOG.debug("stopped before events were read");
        }
    }

    private boolean resolvable() {
        return Arrays.stream(bootstrap.split(",", -1)).anyMatch(TopicReader::resolvable);
    }

    private static boolean resolvable(String server) {
        try {
            return !new InetSocketAddress(ServerAddress.parse(server).host(), 0).isUnresolved();
        } catch (IllegalArgumentException e) {
            // Let Kafka's client report the invalid address.
            return true;
        }
    }

    /** Returns the buffer of events that have been read. */
    public EventBuffer memory() {
        return buffer;
    }

    /**
     * Returns whether Kafka has responded recently, judging by the fetches since the previous call.
     * Looks for a Kafka that is not configured, if none has been found yet.
     */
    public synchronized boolean isReachable() {
        if (tryStart()) {
            return true;
        }
        Fetches known = fetches;
        if (known == null) {
            KafkaConsumer<Object, Object> consumer = clients.getConsumer(CHANNEL);
            if (consumer == null || consumer.unwrap() == null) {
                return false;
            }
            known = new Fetches(consumer.unwrap());
            fetches = known;
            contactAt = System.nanoTime();
        }
        if (known.respondedSinceLastCall()) {
            contactAt = System.nanoTime();
        }
        return System.nanoTime() - contactAt < SILENCE_THRESHOLD.toNanos();
    }

    private void remember(ConsumerRecord<String, byte[]> record) {
        try {
            EventRecord.decode(record)
                    .ifPresent(event ->
                            buffer.add(
                                    new ReceivedEvent(record.partition(), record.offset(), event)));
        } catch (MalformedEvent e) {
            LOG.warnf(
                    "skipping malformed event topic=%s partition=%d offset=%d reason=%s",
                    record.topic(), record.partition(), record.offset(), e.getMessage());
        }
    }
}
