package io.pgbaton.connect.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec.Role;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeException;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the ping, which opens a connection and closes it when the backend's first byte arrives. */
class PingTest {

    /** The GSSENCRequest message: length 8, code 80877104. */
    private static final byte[] REQUEST = {0, 0, 0, 8, 4, (byte) 0xd2, 0x16, 0x30};

    private static final Login NEVER_USED =
            Login.readOnly(new Role("pgbaton", Path.of("/nowhere")), "postgres");

    private final Vertx vertx = Vertx.vertx();
    private ServerSocket server;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws IOException {
        server.close();
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @ParameterizedTest
    @ValueSource(chars = {'G', 'N'})
    void shouldRequestEncryptionAndDisconnectOnTheResponse(char answer) throws NodeException {
        // Given
        CompletableFuture<byte[]> heard = answering(answer);

        // When
        ping(Duration.ofSeconds(10));

        // Then
        assertThat(heard.join()).isEqualTo(REQUEST);
    }

    /**
     * The response "E" means that the postmaster could not start a backend. No response means that
     * it is shutting down.
     */
    @ParameterizedTest
    @CsvSource({"E, REJECTED", "'', BROKEN"})
    void shouldFailIfNoBackendResponds(String answer, NodeException.Kind kind) {
        // Given
        CompletableFuture<byte[]> heard = answering(answer.isEmpty() ? 0 : answer.charAt(0));

        // Then
        assertFails(kind, Duration.ofSeconds(10));
        assertThat(heard.join()).isEqualTo(REQUEST);
    }

    @Test
    void shouldFailIfNothingIsListening() throws IOException {
        // Given
        server.close();

        // Then
        assertFails(NodeException.Kind.REFUSED, Duration.ofSeconds(10));
    }

    /** The kernel accepts the connection, but the postmaster is frozen. */
    @Test
    void shouldNotWaitLongerThanTheTimeout() {
        assertFails(NodeException.Kind.SILENT, Duration.ofMillis(50));
    }

    private void assertFails(NodeException.Kind kind, Duration timeout) {
        assertThatExceptionOfType(NodeException.class)
                .isThrownBy(() -> ping(timeout))
                .extracting(NodeException::kind)
                .isEqualTo(kind);
    }

    private void ping(Duration timeout) throws NodeException {
        new PgDialer(vertx)
                .ping(
                        new NodeAddress("pg1", "127.0.0.1", server.getLocalPort()),
                        NEVER_USED,
                        timeout);
    }

    /**
     * Accepts one connection and responds to its first eight bytes.
     *
     * @param answer the byte to send, or 0 to disconnect without a response
     * @return a future for the received bytes, which completes once the client has disconnected
     */
    private CompletableFuture<byte[]> answering(int answer) {
        CompletableFuture<byte[]> heard = new CompletableFuture<>();
        Thread.ofVirtual()
                .start(() -> {
                    try (Socket client = server.accept()) {
                        byte[] request = client.getInputStream().readNBytes(8);
                        if (answer == 0) {
                            client.shutdownOutput();
                        } else {
                            client.getOutputStream().write(answer);
                        }
                        assertThat(client.getInputStream().read()).isEqualTo(-1);
                        heard.complete(request);
                    } catch (IOException | AssertionError e) {
                        heard.completeExceptionally(e);
                    }
                });
        return heard;
    }
}
