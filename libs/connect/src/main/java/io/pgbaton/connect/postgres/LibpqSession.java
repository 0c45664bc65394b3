package io.pgbaton.connect.postgres;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.tls.CertificateTerm;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.NodeException.Kind;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.postgres.MessageStream.Message;
import io.pgbaton.connect.postgres.MessageStream.ServerError;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Session} implementation of {@link LibpqDialer}. A thread reads continuously, so a
 * connection that the server closes is also detected between statements.
 */
final class LibpqSession implements Session {

    private final NodeAddress address;
    private final MessageStream stream;
    private final Runnable disconnect;
    private final int backendPid;
    private final @Nullable CertificateTerm certificate;
    private final CompletableFuture<@Nullable Void> closed = new CompletableFuture<>();

    /** The future for the result of the most recently sent statement. */
    private volatile CompletableFuture<Rows> pending = new CompletableFuture<>();

    /**
     * Wraps a connection that has completed its startup phase.
     *
     * @param stream the message stream, positioned after the server's first ReadyForQuery
     * @param disconnect closes the socket without blocking
     */
    private LibpqSession(
            NodeAddress address,
            MessageStream stream,
            Runnable disconnect,
            int backendPid,
            @Nullable CertificateTerm certificate) {
        this.address = address;
        this.stream = stream;
        this.disconnect = disconnect;
        this.backendPid = backendPid;
        this.certificate = certificate;
    }

    static Session start(
            NodeAddress address,
            MessageStream stream,
            Runnable disconnect,
            int backendPid,
            @Nullable CertificateTerm certificate) {
        LibpqSession session =
                new LibpqSession(address, stream, disconnect, backendPid, certificate);
        Thread.startVirtualThread(session::readAnswers);
        return session;
    }

    @Override
    public synchronized Rows query(String sql, Duration timeout) throws NodeException {
        CompletableFuture<Rows> answer = new CompletableFuture<>();
        pending = answer;
        if (closed.isDone()) {
            throw broken("the session is closed");
        }
        try {
            stream.send('Q', MessageStream.readString(sql));
            return answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (IOException e) {
            abort();
            throw broken(String.valueOf(e.getMessage()));
        } catch (ExecutionException e) {
            throw e.getCause() instanceof NodeException failure ? failure : broken(e.toString());
        } catch (TimeoutException e) {
            abort();
            throw new NodeException(
                    Kind.SILENT,
                    null,
                    address + " did not answer a statement within " + timeout.toMillis() + " ms",
                    e);
        } catch (InterruptedException e) {
            abort();
            Thread.currentThread().interrupt();
            throw broken("interrupted while running a statement");
        }
    }

    private void readAnswers() {
        NodeException end;
        try {
            while (true) {
                readResponse();
            }
        } catch (NodeException e) {
            end = e;
        } catch (IOException | RuntimeException e) {
            end = broken(e.getMessage() == null ? "the connection was closed" : e.getMessage());
        }
        abort();
        pending.completeExceptionally(end);
    }

    /**
     * Reads messages up to ReadyForQuery. If the query had several statements, the result is that
     * of the last one that returns rows.
     */
    private void readResponse() throws IOException, NodeException {
        List<String> columns = List.of();
        List<List<@Nullable String>> values = new ArrayList<>();
        ServerError error = null;
        for (long size = 0; size <= AnswerLimit.MAX_BYTES; ) {
            Message message;
            try {
                message = stream.read();
            } catch (IOException e) {
                if (error == null) {
                    throw e;
                }
                throw failure(Kind.BROKEN, error);
            }
            size += Integer.BYTES + message.body().remaining();
            switch (message.type()) {
                case 'T' -> {
                    columns = columns(message);
                    values.clear();
                }
                case 'D' -> values.add(row(message));
                case 'E' -> error = message.error();
                case 'Z' -> {
                    if (error == null) {
                        pending.complete(new Rows(columns, values));
                    } else {
                        pending.completeExceptionally(failure(Kind.SQL, error));
                    }
                    return;
                }
                default -> {}
            }
        }
        throw broken("the query result exceeds the size limit");
    }

    private static List<String> columns(Message description) {
        List<String> names = new ArrayList<>();
        for (int left = description.body().getShort(); left > 0; left--) {
            names.add(description.string());
            // Skip the table, column number, type, size, modifier and format.
            description.bytes(18);
        }
        return names;
    }

    private static List<@Nullable String> row(Message data) {
        List<@Nullable String> values = new ArrayList<>();
        for (int left = data.body().getShort(); left > 0; left--) {
            int length = data.body().getInt();
            values.add(length == -1 ? null : data.text(length));
        }
        return values;
    }

    private NodeException failure(Kind kind, ServerError error) {
        return new NodeException(kind, error.sqlState(), address + ": " + error.text());
    }

    private NodeException broken(String why) {
        return new NodeException(Kind.BROKEN, null, address + ": " + why);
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
        return backendPid;
    }

    @Override
    public @Nullable CertificateTerm certificateTerm() {
        return certificate;
    }

    @Override
    public void abort() {
        disconnect.run();
        closed.complete(null);
    }

    @Override
    public void close() {
        try {
            if (isOpen()) {
                stream.send('X');
            }
        } catch (IOException _) {
            // The connection is already closed.
        }
        abort();
    }
}
