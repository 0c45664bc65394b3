package io.pgbaton.connect.postgres;

import io.netty.channel.Channel;
import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.tls.CertificateTerm;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.NetSocketInternal;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.impl.SocketConnectionBase;
import io.vertx.sqlclient.impl.SqlConnectionInternal;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** The {@link Session} implementation over one Vert.x connection. */
final class PgSession implements Session {

    /**
     * The maximum number of pipelined statements: enough for a statement with its follow-up
     * queries, or a {@code PAUSE} for each of a pool's databases.
     */
    static final int SENT_TOGETHER = 256;

    private static final Duration CLOSE_BOUND = Duration.ofMillis(200);

    private static final Duration MAX_WARM_UP = Duration.ofSeconds(30);

    private final NodeAddress address;
    private final PgConnection connection;
    private final CompletableFuture<@Nullable Void> closed = new CompletableFuture<>();
    private final ReentrantLock statementLock = new ReentrantLock();
    private final AnswerLimit limit = new AnswerLimit();

    /** The {@link System#nanoTime} before which no statement times out. */
    private final long warmAt;

    /**
     * @param login how long a resumable login took. A new backend's first statements load its
     *     caches, so together they get twice that time; a timeout would waste the login.
     */
    PgSession(NodeAddress address, PgConnection connection, Duration login) {
        this.warmAt = System.nanoTime() + Math.min(2 * login.toNanos(), MAX_WARM_UP.toNanos());
        this.address = address;
        this.connection = connection;
        connection.closeHandler(v -> closed.complete(null));
        connection.exceptionHandler(e -> {});
        socket(connection).channelHandlerContext().pipeline().addFirst(limit);
    }

    @Override
    public Rows query(String sql, Duration timeout) throws NodeException {
        return query(List.of(sql), timeout).getFirst();
    }

    @Override
    public List<Rows> query(List<String> statements, Duration timeout) throws NodeException {
        statementLock.lock();
        try {
            if (closed.isDone()) {
                throw new NodeException(
                        NodeException.Kind.BROKEN, null, address + ": the session is closed");
            }
            limit.reset();
            List<CompletableFuture<RowSet<Row>>> sent = new ArrayList<>(statements.size());
            for (String sql : statements) {
                sent.add(connection.query(sql).execute().toCompletionStage().toCompletableFuture());
            }
            List<Rows> answers = new ArrayList<>(sent.size());
            for (CompletableFuture<RowSet<Row>> answer : sent) {
                answers.add(rows(await(answer, timeout)));
            }
            return answers;
        } finally {
            statementLock.unlock();
        }
    }

    private RowSet<Row> await(CompletableFuture<RowSet<Row>> answer, Duration timeout)
            throws NodeException {
        try {
            long nanos = Math.max(timeout.toNanos(), warmAt - System.nanoTime());
            return answer.get(nanos, TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            if (limit.exceeded()) {
                throw new NodeException(
                        NodeException.Kind.BROKEN,
                        null,
                        address + ": the query result exceeds the size limit",
                        e);
            }
            throw Failures.ofStatement(address, e.getCause() == null ? e : e.getCause());
        } catch (TimeoutException e) {
            abort();
            throw new NodeException(
                    NodeException.Kind.SILENT,
                    null,
                    address + " did not answer a statement within " + timeout.toMillis() + " ms",
                    e);
        } catch (InterruptedException e) {
            abort();
            Thread.currentThread().interrupt();
            throw new NodeException(
                    NodeException.Kind.BROKEN,
                    null,
                    address + ": interrupted while running a statement",
                    e);
        }
    }

    private static Rows rows(RowSet<Row> answer) {
        List<String> names = answer.columnsNames();
        List<String> columns = names == null ? List.of() : names;
        List<List<@Nullable String>> values = new ArrayList<>(answer.size());
        for (Row row : answer) {
            List<@Nullable String> line = new ArrayList<>(columns.size());
            for (int i = 0; i < columns.size(); i++) {
                line.add(text(row.getValue(i)));
            }
            values.add(line);
        }
        return new Rows(columns, values);
    }

    private static @Nullable String text(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Boolean truth -> truth ? "t" : "f";
            case Buffer bytes -> bytes.toString(StandardCharsets.UTF_8);
            default -> value.toString();
        };
    }

    @Override
    public void onClosed(Runnable action) {
        closed.thenRun(action);
    }

    @Override
    public boolean isOpen() {
        return !closed.isDone();
    }

    @Override
    public int backendPid() {
        return connection.processId();
    }

    @Override
    public String peerAddress() {
        SocketAddress remote = socket(connection).remoteAddress();
        return remote == null ? "" : Objects.requireNonNullElse(remote.hostAddress(), "");
    }

    @Override
    public @Nullable CertificateTerm certificateTerm() {
        SSLSession tls = socket(connection).sslSession();
        try {
            return tls != null && tls.getPeerCertificates()[0] instanceof X509Certificate shown
                    ? CertificateTerm.of(shown)
                    : null;
        } catch (SSLPeerUnverifiedException e) {
            return null;
        }
    }

    @Override
    public void abort() {
        closeForcibly(connection);
        closed.complete(null);
    }

    @Override
    public void close() {
        if (!closed.complete(null)) {
            return;
        }
        connection
                .close()
                .toCompletionStage()
                .toCompletableFuture()
                .orTimeout(CLOSE_BOUND.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(late -> {
                    Thread.startVirtualThread(() -> closeForcibly(connection));
                    return null;
                });
    }

    /**
     * Closes the socket directly, because the client's own close() waits for statements in flight,
     * which may hang. This bypasses the Netty pipeline but still fires its events, so waiting
     * callers are notified.
     */
    private static void closeForcibly(PgConnection connection) {
        Channel channel = socket(connection).channelHandlerContext().channel();
        if (channel.eventLoop().inEventLoop()) {
            channel.unsafe().close(channel.unsafe().voidPromise());
            return;
        }
        try {
            channel.eventLoop()
                    .submit(() -> channel.unsafe().close(channel.unsafe().voidPromise()))
                    .await(CLOSE_BOUND.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the connection's socket, by way of Vert.x internals. */
    private static NetSocketInternal socket(PgConnection connection) {
        return ((SocketConnectionBase) ((SqlConnectionInternal) connection).unwrap()).socket();
    }
}
