package io.pgbaton.connect.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec.Role;
import io.pgbaton.cluster.spec.Encryption;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the dialer's safeguards. For example, it attempts no connection if the password file is
 * unusable.
 */
class PgDialerTest {

    /** The servers of these tests do not understand a request for TLS. */
    static final Encryption PLAIN = new Encryption(Encryption.Mode.DISABLE, null, null, null);

    private static final Buffer IN_CLEAR = Buffer.buffer("R").appendInt(8).appendInt(3);

    /** The description of a result column: no table, type text, variable length, text format. */
    private static final byte[] TEXT_COLUMN = {
        0, 0, 0, 0, 0, 0, 0, 0, 0, 25, -1, -1, -1, -1, -1, -1, 0, 0
    };

    private static final NodeAddress NOBODY = new NodeAddress("pg1", "127.0.0.1", 1);

    @TempDir Path directory;

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void shouldReportAWorldReadablePasswordFile() throws IOException {
        // Given
        Path file = Files.writeString(directory.resolve("control"), "secret\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        // When
        NodeException refused = dial(file);

        // Then
        assertThat(refused.kind()).isEqualTo(NodeException.Kind.NOT_DIALLED);
        assertThat(refused)
                .hasMessage(
                        "no password for pgbaton: %s: has group or world access (rw-r--r--); run: chmod 0600 %s",
                        file, file);
    }

    @Test
    void shouldReportAMissingPasswordFile() {
        // Given
        Path file = directory.resolve("none");

        // When
        NodeException refused = dial(file);

        // Then
        assertThat(refused.kind()).isEqualTo(NodeException.Kind.NOT_DIALLED);
        assertThat(refused)
                .hasMessage(
                        "no password for pgbaton: %s: does not exist; put the password in this file, with mode 0600",
                        file);
    }

    /** Without a limit, the rows of an endless result would use up all memory. */
    @Test
    void shouldCloseASessionWithAnEndlessResult() throws Exception {
        // Given
        Path file = Files.writeString(directory.resolve("monitor"), "secret\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        NetServer endless =
                vertx.createNetServer()
                        .connectHandler(socket -> socket.handler(b -> answer(socket, b)))
                        .listen(0, "127.0.0.1")
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join();
        NodeAddress address = new NodeAddress("rw", "127.0.0.1", endless.actualPort());
        Login login = new Login(new Role("pgbaton", file, PLAIN), "pgbouncer", "a test", false);
        Duration patient = Duration.ofMinutes(5);

        // When
        NodeException reported;
        try (Session session = new PgDialer(vertx).connect(address, login, patient)) {
            reported =
                    catchThrowableOfType(
                            NodeException.class, () -> session.query("SHOW CLIENTS", patient));
        }

        // Then
        assertThat(reported).hasMessageContaining("the query result exceeds the size limit");
    }

    /**
     * Acts as a server that accepts every login and answers every query with more rows than the
     * limit allows.
     */
    private static void answer(NetSocket socket, Buffer request) {
        Buffer ready = Buffer.buffer("Z").appendInt(5).appendString("I");
        if (request.getByte(0) == 'Q') {
            Buffer column = Buffer.buffer("T").appendInt(26).appendShort((short) 1);
            socket.write(column.appendString("c\0").appendBytes(TEXT_COLUMN));
            byte[] value = new byte[1 << 20];
            Buffer row = Buffer.buffer("D").appendInt(10 + value.length).appendShort((short) 1);
            row.appendInt(value.length).appendBytes(value);
            for (int i = 0; i < 80; i++) {
                socket.write(row.copy());
            }
        } else if (request.length() == 8) {
            socket.write("N");
        } else if (request.getByte(0) == 0) {
            Buffer in = Buffer.buffer("R").appendInt(8).appendInt(0);
            in.appendString("S").appendInt(25).appendString("client_encoding\0UTF8\0");
            socket.write(in.appendBuffer(ready));
        }
    }

    /** An impostor at a failed node's address could ask for the password in clear text. */
    @Test
    void shouldSendNoClearTextPasswordIfTheServerUsedAnotherMethodBefore() throws IOException {
        // Given
        Path file = Files.writeString(directory.resolve("control"), "secret\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        Buffer heard = Buffer.buffer();
        AtomicInteger logins = new AtomicInteger();
        Buffer wantsProof = Buffer.buffer("R").appendInt(12).appendInt(5).appendInt(1234);
        NetServer server =
                listening(socket ->
                        asks(socket, heard, logins.getAndIncrement() == 0 ? wantsProof : IN_CLEAR));
        PgDialer dialer = new PgDialer(vertx);
        // This address reaches the local machine, but the dialer does not treat it as loopback.
        NodeAddress address = new NodeAddress("pg1", "0.0.0.0", server.actualPort());
        dial(dialer, address, file, Duration.ofMinutes(1));

        // When
        NodeException refused = dial(dialer, address, file, Duration.ofMinutes(1));

        // Then
        assertThat(refused.kind()).isEqualTo(NodeException.Kind.REJECTED);
        assertThat(refused).hasMessageContaining("asks for the password in clear text");
        assertThat(heard.toString()).contains("pgbaton").doesNotContain("secret");
    }

    /** Such a server has {@code password}, {@code ldap} or {@code pam} in its pg_hba.conf. */
    @Test
    void shouldLogInIfTheServerHasAlwaysRequestedAClearTextPassword() throws IOException {
        // Given
        Path file = Files.writeString(directory.resolve("control"), "secret\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        Buffer heard = Buffer.buffer();
        NetServer server = listening(socket -> asks(socket, heard, IN_CLEAR));

        // When
        dial(
                new PgDialer(vertx),
                new NodeAddress("pg1", "0.0.0.0", server.actualPort()),
                file,
                Duration.ofMinutes(1));

        // Then
        assertThat(heard.toString()).contains("secret");
    }

    private NetServer listening(Handler<NetSocket> client) {
        return vertx.createNetServer()
                .connectHandler(client)
                .listen(0, "0.0.0.0")
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }

    /** Sends an authentication request in two parts, and disconnects when the client responds. */
    private static void asks(NetSocket socket, Buffer heard, Buffer question) {
        AtomicInteger reported = new AtomicInteger();
        socket.handler(words -> {
            heard.appendBuffer(words);
            if (reported.getAndIncrement() == 0) {
                socket.write(question.getBuffer(0, 3));
                socket.write(question.getBuffer(3, question.length()));
            } else {
                socket.close();
            }
        });
    }

    private NodeException dial(Path passwordFile) {
        return dial(new PgDialer(vertx), NOBODY, passwordFile);
    }

    private static NodeException dial(PgDialer dialer, NodeAddress address, Path passwordFile) {
        return dial(dialer, address, passwordFile, Duration.ofMillis(300));
    }

    private static NodeException dial(
            PgDialer dialer, NodeAddress address, Path passwordFile, Duration timeout) {
        Login login =
                new Login(new Role("pgbaton", passwordFile, PLAIN), "postgres", "a test", false);
        return catchThrowableOfType(
                NodeException.class, () -> dialer.connect(address, login, timeout));
    }
}
