package io.pgbaton.connect.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec.Role;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the dialer against a server that accepts connections, but answers only when told to. */
class UnfinishedLoginsTest {

    private static final Duration SHORT = Duration.ofMillis(100);
    private static final Duration PATIENT = Duration.ofMinutes(5);

    @TempDir Path directory;

    private final Vertx server = Vertx.vertx();
    private final Vertx client = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final AtomicLong nanos = new AtomicLong();
    private final PgDialer dialer = new PgDialer(client, nanos::get);
    private final List<NetSocket> accepted = new CopyOnWriteArrayList<>();
    private final AtomicInteger closed = new AtomicInteger();
    private final CompletableFuture<Boolean> answering = new CompletableFuture<>();

    private NodeAddress address;
    private Login fresh;
    private Login probe;

    @BeforeEach
    void listen() throws IOException {
        int port =
                server.createNetServer()
                        .connectHandler(this::accept)
                        .listen(0, "127.0.0.1")
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join()
                        .actualPort();
        address = new NodeAddress("pg1", "127.0.0.1", port);
        Path file = Files.writeString(directory.resolve("monitor"), "secret\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        fresh =
                new Login(
                        new Role("pgbaton", file, PgDialerTest.PLAIN), "postgres", "a test", false);
        probe = fresh.resumable("probe");
    }

    @AfterEach
    void close() {
        List.of(client, server)
                .forEach(vertx -> vertx.close().toCompletionStage().toCompletableFuture().join());
    }

    @Test
    void shouldCloseAFreshLoginAtItsTimeout() {
        // When
        for (int i = 0; i < 3; i++) {
            timeOut(fresh);
        }

        // Then
        awaitSockets(3, 3);
    }

    @Test
    void shouldNotConnectAgainWithoutTlsAfterATimeout() {
        // Given
        Login preferring =
                new Login(
                        new Role("pgbaton", fresh.role().passwordFile()),
                        "postgres",
                        "a test",
                        false);

        // When
        for (int i = 0; i < 3; i++) {
            timeOut(preferring);
        }

        // Then
        awaitSockets(3, 3);
    }

    @Test
    void shouldCloseASocketThatConnectsAfterItsLoginWasAbandoned() {
        // Given
        CompletableFuture<Boolean> caughtUp = new CompletableFuture<>();
        client.runOnContext(_ -> caughtUp.join());

        // When
        try {
            timeOut(fresh);
        } finally {
            caughtUp.complete(true);
        }

        // Then
        awaitSockets(1, 1);
    }

    @Test
    void shouldShareOneLoginAmongTheCallersWithTheSamePurpose() {
        // When
        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 10; i++) {
                callers.execute(() -> timeOut(probe));
            }
        }
        timeOut(probe);
        timeOut(fresh.resumable("heartbeat"));

        // Then
        awaitSockets(2, 0);
    }

    @Test
    void shouldUseALateLogin() throws NodeException {
        // Given
        timeOut(probe);
        answering.complete(true);

        // When
        try (Session session = dialer.connect(address, probe, PATIENT)) {
            // Then
            assertThat(session.isOpen()).isTrue();
            assertThat(accepted).hasSize(1);
        }
    }

    /** Only a backend that starts after a reload proves that the server has loaded its settings. */
    @Test
    void shouldNotGiveALateLoginToACallerThatNeedsAFreshOne() throws NodeException {
        // Given
        timeOut(probe);
        answering.complete(true);

        // When
        dialer.connect(address, fresh, PATIENT).close();

        // Then
        awaitSockets(2, 1);
    }

    @Test
    void shouldReplaceAnUnfinishedLoginAtDoublingIntervals() {
        // Given
        timeOut(probe);
        int logins = 1;

        for (int life : List.of(3, 6, 12, 24, 48, 60, 60)) {
            // When
            nanos.addAndGet(Duration.ofSeconds(life).toNanos() - 1);
            timeOut(probe);
            awaitSockets(logins, logins - 1);
            nanos.incrementAndGet();
            timeOut(probe);
            logins++;

            // Then
            awaitSockets(logins, logins - 1);
        }
    }

    @Test
    void shouldReplaceALoginWhosePasswordHasChanged() throws IOException {
        // Given
        timeOut(probe);

        // When
        Files.writeString(fresh.role().passwordFile(), "another\n");
        timeOut(probe);

        // Then
        awaitSockets(2, 1);
    }

    @Test
    void shouldBeginAgainIfTheServerHasClosedTheLogin() throws NodeException {
        // Given
        timeOut(probe);
        awaitSockets(1, 0);
        accepted.getFirst().close().toCompletionStage().toCompletableFuture().join();
        answering.complete(true);

        // When
        dialer.connect(address, probe, PATIENT).close();

        // Then
        awaitSockets(2, 2);
    }

    @Test
    void shouldCloseALoginThatNoCallerResumes() {
        // Given
        timeOut(probe);

        // When
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());

        // Then
        awaitSockets(1, 1);
    }

    private void timeOut(Login login) {
        NodeException failure =
                catchThrowableOfType(
                        NodeException.class, () -> dialer.connect(address, login, SHORT));
        assertThat(failure.kind()).isEqualTo(NodeException.Kind.SILENT);
    }

    private void awaitSockets(int opened, int ended) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> {
                    assertThat(accepted).hasSize(opened);
                    assertThat(closed).hasValue(ended);
                });
    }

    private void accept(NetSocket socket) {
        accepted.add(socket);
        socket.closeHandler(_ -> closed.incrementAndGet());
        socket.handler(request -> answering.thenRun(() -> answer(socket, request)));
    }

    /** Declines TLS, and accepts every login. */
    private static void answer(NetSocket socket, Buffer request) {
        if (request.length() == 8) {
            socket.write("N");
        } else if (request.getByte(0) == 0) {
            Buffer in = Buffer.buffer("R").appendInt(8).appendInt(0);
            in.appendString("S").appendInt(25).appendString("client_encoding\0UTF8\0");
            socket.write(in.appendString("Z").appendInt(5).appendString("I"));
        }
    }
}
