package io.pgbaton.connect.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.WatchResponse;
import io.pgbaton.cluster.access.EtcdAccess;
import io.pgbaton.cluster.store.Store.KeyChange;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how the watch responses of several etcd members are merged. No server listens at the
 * member's address in these tests.
 */
class EtcdWatchTest {

    private final List<List<KeyChange>> seen = new CopyOnWriteArrayList<>();
    private final AtomicInteger resets = new AtomicInteger();
    private final EtcdTimings timings = EtcdTimings.defaults();
    private final EtcdMembers members =
            new EtcdMembers(
                    List.of(
                            new EtcdMember(
                                    Endpoint.parse("127.0.0.1:1"), EtcdAccess.OPEN, timings)),
                    timings);
    private final EtcdWatch watch =
            new EtcdWatch(members, "/p/", 10, seen::add, resets::incrementAndGet);

    @BeforeEach
    void start() {
        watch.start();
    }

    @AfterEach
    void close() {
        watch.close();
        members.close();
    }

    @Test
    void shouldDeliverEachRevisionOnceWhicheverMemberSendsItFirst() {
        // When
        receive(put("/p/a", 10));
        receive(put("/p/a", 10));
        receive(put("/p/b", 11), put("/p/c", 12));
        receive(put("/p/b", 11));
        receive(put("/p/c", 12), put("/p/d", 13));

        // Then
        await().untilAsserted(() -> assertThat(revisions()).containsExactly(10L, 11L, 12L, 13L));
        assertThat(watch.nextRevision()).isEqualTo(14);
    }

    @Test
    void shouldDeliverAllEventsOfARevisionInOneCall() {
        // When
        receive(put("/p/a", 10), put("/p/b", 10), delete("/p/c", 10));
        receive(put("/p/a", 10), put("/p/b", 10), delete("/p/c", 10));

        // Then
        await().untilAsserted(() -> assertThat(seen).hasSize(1));
        assertThat(seen.getFirst()).extracting(KeyChange::json).containsExactly("{}", "{}", null);
    }

    @Test
    void shouldContinueAfterCompactionAndReportIt() {
        // When
        watch.enqueueResponse(
                WatchResponse.newBuilder().setCanceled(true).setCompactRevision(20).build());
        receive(put("/p/a", 15));
        receive(put("/p/a", 20));

        // Then
        await().untilAsserted(() -> assertThat(revisions()).containsExactly(20L));
        assertThat(resets).hasValue(1);
    }

    @Test
    void shouldNotRestartIfAnotherMemberDeliveredTheCompactedRevisions() {
        // When
        receive(put("/p/a", 25));
        watch.enqueueResponse(
                WatchResponse.newBuilder().setCanceled(true).setCompactRevision(20).build());
        receive(put("/p/a", 26));

        // Then
        await().untilAsserted(() -> assertThat(revisions()).containsExactly(25L, 26L));
        assertThat(resets).hasValue(0);
    }

    @Test
    void shouldRememberProgressOnAQuietPrefix() {
        // When
        watch.enqueueResponse(
                WatchResponse.newBuilder()
                        .setHeader(ResponseHeader.newBuilder().setRevision(500))
                        .build());

        // Then
        await().untilAsserted(() -> assertThat(watch.nextRevision()).isEqualTo(501));
    }

    @Test
    void shouldNotTreatTheWatchCreationResponseAsProgress() {
        // When
        watch.enqueueResponse(
                WatchResponse.newBuilder()
                        .setCreated(true)
                        .setHeader(ResponseHeader.newBuilder().setRevision(500))
                        .build());
        receive(put("/p/a", 12));

        // Then
        await().untilAsserted(() -> assertThat(revisions()).containsExactly(12L));
    }

    /**
     * A member with an older revision either lags or has lost data, and listing the keys shows
     * which.
     */
    @Test
    void shouldMakeItsConsumerListTheKeysWhenAMemberIsBehind() {
        // Given
        receive(put("/p/a", 12));

        // When
        watch.enqueueResponse(
                WatchResponse.newBuilder()
                        .setCreated(true)
                        .setHeader(ResponseHeader.newBuilder().setRevision(3))
                        .build());

        // Then
        await().untilAsserted(() -> assertThat(resets).hasValue(1));
        assertThat(watch.nextRevision()).isEqualTo(13);
    }

    private List<Long> revisions() {
        return seen.stream().map(changes -> changes.getFirst().modRevision()).toList();
    }

    private void receive(Event... events) {
        watch.enqueueResponse(WatchResponse.newBuilder().addAllEvents(List.of(events)).build());
    }

    private static Event put(String key, long revision) {
        return event(Event.EventType.PUT, key, revision);
    }

    private static Event delete(String key, long revision) {
        return event(Event.EventType.DELETE, key, revision);
    }

    private static Event event(Event.EventType type, String key, long revision) {
        return Event.newBuilder()
                .setType(type)
                .setKv(
                        KeyValue.newBuilder()
                                .setKey(EtcdRequests.bytes(key))
                                .setValue(EtcdRequests.bytes("{}"))
                                .setModRevision(revision))
                .build();
    }
}
