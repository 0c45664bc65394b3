package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests how a node's server is told apart from a copy of it (I16). */
class NodeIdentityTest {

    private static final ServerInstance SERVER = server(100, "192.0.2.1 5432", "192.0.2.1");

    @Test
    void shouldRecognizeARunOfAServerAtAnyAddress() {
        // When, Then
        assertThat(SERVER.sameRun(server(100, "192.0.2.2 5432", "192.0.2.2"))).isTrue();
        assertThat(SERVER.sameRun(server(101, "192.0.2.1 5432", "192.0.2.1"))).isFalse();
    }

    @Test
    void shouldRecognizeARunOfAServerThatHasLostItsStartToken() {
        // Given
        ServerInstance recorded = new ServerInstance(100, "192.0.2.1 5432", "192.0.2.1", "a");

        // When, Then
        assertThat(recorded.sameRun(SERVER)).isTrue();
        assertThat(SERVER.sameRun(recorded)).isTrue();
    }

    @Test
    void shouldRequireBothTheClientAndTheServerToSeeTheSameAddress() {
        // When, Then
        assertThat(SERVER.sameAddress(server(101, "192.0.2.1 5432", "192.0.2.1"))).isTrue();
        assertThat(SERVER.sameAddress(server(100, "192.0.2.1 5433", "192.0.2.1"))).isFalse();
        assertThat(SERVER.sameAddress(server(100, "192.0.2.1 5432", "192.0.2.2"))).isFalse();
    }

    @Test
    void shouldRejectOnlyTheRecordedServer() {
        // Given
        NodeIdentity identity = new NodeIdentity("db1", 5432, SERVER, "adopted", Instant.EPOCH);
        ServerInstance copy = server(200, "192.0.2.1 5432", "192.0.2.1");

        // When
        NodeIdentity rejecting = identity.withRejected(copy);

        // Then
        assertThat(identity.rejects(copy)).isFalse();
        assertThat(rejecting.rejects(copy)).isTrue();
        assertThat(rejecting.rejects(SERVER)).isFalse();
        assertThat(rejecting.server()).isEqualTo(SERVER);
    }

    private static ServerInstance server(long started, String socket, String peer) {
        return new ServerInstance(started, socket, peer, "");
    }
}
