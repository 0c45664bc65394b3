package io.pgbaton.lab.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.connect.bus.EventFollower;
import io.pgbaton.connect.bus.EventPublisher;
import io.pgbaton.events.AlertResolved;
import io.pgbaton.events.Event;
import io.pgbaton.events.NodeRejoined;
import io.pgbaton.events.Topic;
import io.pgbaton.lab.Lab;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests event delivery while the Kafka broker is killed, frozen and restarted. */
@Tag("long-gateway")
class EventBusIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(40);
    private static final String BROKER = "kafka1";

    private static Lab lab;

    private final List<Event> received = new CopyOnWriteArrayList<>();
    private final EventPublisher publisher =
            new EventPublisher(new Brokers(lab.kafkaBootstrap(), Map.of()), "/pgbaton/test/a");
    private final EventFollower follower =
            new EventFollower(
                    new Brokers(lab.kafkaBootstrap(), Map.of()),
                    EnumSet.allOf(Topic.class),
                    envelope -> received.add(envelope.data()));

    @BeforeAll
    static void startLab() {
        lab = Lab.builder().kafka(true).start();
    }

    @AfterAll
    static void closeLab() {
        lab.close();
    }

    @AfterEach
    void close() {
        lab.thaw(BROKER);
        lab.start(BROKER);
        publisher.close();
        follower.close();
    }

    @Test
    void shouldCarryEventsOfEachTopic() {
        // Given
        awaitContact();

        // When
        publisher.publish(alert(1));
        publisher.publish(new NodeRejoined("orders", "pg1", 2, "rewound", Instant.EPOCH));

        // Then
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(received).hasSize(2));
    }

    @Test
    void shouldDeliverWhatWasPublishedDuringAnOutage() {
        // Given
        awaitContact();
        lab.kill(BROKER);

        // When
        List<Event> sent = IntStream.range(0, 200).mapToObj(EventBusIT::alert).toList();
        sent.forEach(publisher::publish);
        await().atMost(TIMEOUT).until(publisher::failing);
        assertThat(follower.sinceContact()).isGreaterThan(Duration.ofMillis(500));
        lab.start(BROKER);

        // Then
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(received).containsAll(sent));
        assertThat(publisher.dropped()).isZero();
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(follower.sinceContact()).isLessThan(Duration.ofSeconds(1)));
    }

    @Test
    void shouldNotBlockWhileTheBrokerHangs() {
        // Given
        awaitContact();
        lab.freeze(BROKER);

        // When
        long begin = System.nanoTime();
        IntStream.range(0, 1_000).mapToObj(EventBusIT::alert).forEach(publisher::publish);
        Duration took = Duration.ofNanos(System.nanoTime() - begin);
        await().atMost(TIMEOUT)
                .until(() -> follower.sinceContact().compareTo(Duration.ofSeconds(3)) > 0);
        lab.thaw(BROKER);

        // Then
        assertThat(took).isLessThan(Duration.ofMillis(500));
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(received).hasSizeGreaterThanOrEqualTo(1_000));
    }

    /**
     * A busy-looping producer would take CPU time away from the broker and slow it down further.
     */
    @Test
    void shouldUseLittleCpuWhileTheBrokerIsSlow() {
        // Given
        awaitContact();
        Duration before = processorTime();

        // When
        try (SlowHost slow = new SlowHost(lab, BROKER)) {
            await().atMost(TIMEOUT)
                    .until(() -> {
                        publisher.publish(alert(1));
                        return slow.rounds() > 30;
                    });
        }

        // Then
        assertThat(processorTime().minus(before)).isLessThan(Duration.ofSeconds(3));
    }

    /** Returns the CPU time used by this process's Kafka producer threads. */
    private static Duration processorTime() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return Duration.ofNanos(
                Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds()))
                        .filter(Objects::nonNull)
                        .filter(thread -> thread.getThreadName().startsWith("kafka-producer"))
                        .mapToLong(thread -> threads.getThreadCpuTime(thread.getThreadId()))
                        .sum());
    }

    /** Waits until the topics exist and the follower has read them to the end. */
    private void awaitContact() {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> {
                    publisher.publish(alert(-1));
                    assertThat(received).isNotEmpty();
                });
        await().until(() -> publisher.queued() == 0);
        received.clear();
    }

    private static Event alert(int i) {
        return new AlertResolved("orders", "pg1", "alert " + i, Instant.EPOCH);
    }
}
