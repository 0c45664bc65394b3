package io.pgbaton.connect.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.events.AlertResolved;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.Event;
import io.pgbaton.events.EventCodec;
import io.pgbaton.events.NodeRejoined;
import io.pgbaton.events.Topic;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EventPublisherTest {

    private static final Topics.State ALL_EXIST = new Topics.State.Checked(Map.of());

    private final List<MockProducer<String, byte[]>> producers = new CopyOnWriteArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private volatile Topics.State topics = ALL_EXIST;
    private EventPublisher publisher = start();

    @AfterEach
    void close() {
        publisher.close();
    }

    @Test
    void shouldPublishInBinaryModeWithTheClusterAsKey() {
        // When
        publisher.publish(event("n1"));

        // Then
        await().until(() -> completeNext());
        ProducerRecord<String, byte[]> record = newest().history().getFirst();
        Map<String, String> headers = new HashMap<>();
        record.headers()
                .forEach(h -> headers.put(h.key(), new String(h.value(), StandardCharsets.UTF_8)));
        assertThat(record.topic()).isEqualTo("pgbaton.alerts");
        assertThat(record.key()).isEqualTo("orders");
        assertThat(EventCodec.decode(headers, record.value()))
                .get()
                .satisfies(envelope -> {
                    assertThat(envelope.source()).isEqualTo("/pgbaton/test/a");
                    assertThat(envelope.data()).isEqualTo(event("n1"));
                });
        await().untilAsserted(() -> assertThat(publisher.published()).isEqualTo(1));
    }

    @Test
    void shouldSignAnEventSoThatNoOtherKeyBodyOrTypeMatches() {
        // Given
        SigningKey key = new SigningKey();
        publisher.signWith(key);

        // When
        publisher.publish(event("n1"));
        await().until(() -> completeNext());

        // Then
        ProducerRecord<String, byte[]> sent = newest().history().getFirst();
        Envelope same = Envelope.of("/pgbaton/test/a", Instant.EPOCH, event("n1"));
        Envelope otherType =
                Envelope.of(
                        "/pgbaton/test/a",
                        Instant.EPOCH,
                        new NodeRejoined("orders", "pg1", 2, "rewound", Instant.EPOCH));
        ConsumerRecord<String, byte[]> received = received(sent, sent.value());
        ConsumerRecord<String, byte[]> changed = received(sent, EventCodec.body(otherType));
        assertThat(EventRecord.signer(received, same).has(key.publicKey())).isTrue();
        assertThat(EventRecord.signer(received, same).has(new SigningKey().publicKey())).isFalse();
        assertThat(EventRecord.signer(received, same).has("no key")).isFalse();
        assertThat(EventRecord.signer(received, otherType).has(key.publicKey())).isFalse();
        assertThat(EventRecord.signer(changed, same).has(key.publicKey())).isFalse();
    }

    private static ConsumerRecord<String, byte[]> received(
            ProducerRecord<String, byte[]> sent, byte[] body) {
        ConsumerRecord<String, byte[]> record =
                new ConsumerRecord<>(sent.topic(), 0, 0, sent.key(), body);
        sent.headers().forEach(record.headers()::add);
        return record;
    }

    @Test
    void shouldResendEventsThatKafkaDidNotAcceptInTime() {
        // Given
        publisher.publish(event("n1"));
        await().until(() -> failNext(new TimeoutException("expired")));

        // When
        await().until(() -> completeNext());

        // Then
        await().untilAsserted(() -> assertThat(publisher.published()).isEqualTo(1));
        assertThat(newest().history()).hasSize(2);
        assertThat(newest().history().get(1).headers())
                .isEqualTo(newest().history().get(0).headers());
        assertThat(publisher.failing()).isFalse();
    }

    @Test
    void shouldRenewABrokenProducerAndLoseNothing() {
        // Given
        publisher.publish(event("n1"));

        // When
        await().until(() -> failNext(new KafkaException("fenced")));

        // Then
        await().until(() -> producers.size() == 2 && completeNext());
        await().untilAsserted(() -> assertThat(publisher.published()).isEqualTo(1));
        assertThat(producers.getFirst().closed()).isTrue();
    }

    @Test
    void shouldDropAnEventThatKafkaWillNeverAccept() {
        // Given
        publisher.publish(event("n1"));

        // When
        await().until(() -> failNext(new RecordTooLargeException("too large")));

        // Then
        await().untilAsserted(() -> assertThat(publisher.dropped()).isEqualTo(1));
        assertThat(publisher.queued()).isZero();
    }

    @Test
    void shouldOpenNoProducerUntilTheTopicsExist() {
        // Given
        restartWith(new Topics.State.Unreachable("timed out"));

        // When
        publisher.publish(event("n1"));
        await().until(publisher::failing);

        // Then
        assertThat(producers).isEmpty();

        // When
        topics = ALL_EXIST;

        // Then
        await().until(() -> completeNext());
        assertThat(publisher.published()).isOne();
    }

    @Test
    void shouldHoldBackOnlyTheEventsOfARefusedTopic() {
        // Given
        restartWith(new Topics.State.Checked(Map.of(Topic.ALERTS, "not authorized")));

        // When
        publisher.publish(event("n1"));
        publisher.publish(new NodeRejoined("orders", "pg1", 2, "rewound", Instant.EPOCH));
        await().until(() -> completeNext());

        // Then
        assertThat(newest().history())
                .extracting(ProducerRecord::topic)
                .containsExactly("pgbaton.recovery");
        assertThat(publisher.queued()).isOne();

        // When
        topics = ALL_EXIST;
        nanos.addAndGet(TopicGate.RECHECK_INTERVAL.toNanos());

        // Then
        await().until(() -> completeNext());
        assertThat(newest().history().getLast().topic()).isEqualTo("pgbaton.alerts");
        assertThat(publisher.dropped()).isZero();
    }

    private EventPublisher start() {
        return new EventPublisher(
                "/pgbaton/test/a", this::producer, () -> topics, true, nanos::get);
    }

    private void restartWith(Topics.State state) {
        publisher.close();
        producers.clear();
        topics = state;
        publisher = start();
    }

    private MockProducer<String, byte[]> producer() {
        MockProducer<String, byte[]> producer =
                new MockProducer<>(false, null, new StringSerializer(), new ByteArraySerializer());
        producers.add(producer);
        return producer;
    }

    private MockProducer<String, byte[]> newest() {
        return producers.getLast();
    }

    private boolean completeNext() {
        return !producers.isEmpty() && newest().completeNext();
    }

    private boolean failNext(RuntimeException e) {
        return !producers.isEmpty() && newest().errorNext(e);
    }

    private static Event event(String name) {
        return new AlertResolved("orders", name, "x", Instant.EPOCH);
    }

    @Test
    void shouldTryAKafkaThatIsNotConfiguredAgainOnlyForANewEvent() {
        // Given
        AtomicLong attempts = new AtomicLong();
        AtomicReference<Thread> sender = new AtomicReference<>();
        publisher.close();
        producers.clear();
        publisher =
                new EventPublisher(
                        "/pgbaton/test/a",
                        this::producer,
                        () -> {
                            sender.set(Thread.currentThread());
                            return attempts.incrementAndGet() == 1
                                    ? new Topics.State.Unreachable("refused")
                                    : ALL_EXIST;
                        },
                        false,
                        nanos::get);
        await().until(
                        sender::get,
                        thread -> thread != null && thread.getState() == Thread.State.WAITING);
        assertThat(attempts).hasValue(1);

        // When
        publisher.publish(event("n1"));

        // Then
        await().until(() -> !producers.isEmpty() && completeNext());
        assertThat(attempts).hasValue(2);
    }
}
