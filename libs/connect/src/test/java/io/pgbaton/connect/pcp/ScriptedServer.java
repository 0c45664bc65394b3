package io.pgbaton.connect.pcp;

import io.pgbaton.cluster.access.NodeAddress;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * A fake PCP server that accepts one connection and answers each request, whatever it is, with the
 * next scripted response.
 */
final class ScriptedServer implements AutoCloseable {

    private final ServerSocket socket;
    private final Deque<byte[]> answers = new ArrayDeque<>();
    private final List<String> requests = new ArrayList<>();

    ScriptedServer() {
        try {
            socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts serving the given responses, and disconnects after the last one. */
    ScriptedServer answering(byte[]... bytes) {
        answers.addAll(List.of(bytes));
        Thread.ofVirtual().start(this::serve);
        return this;
    }

    /**
     * Accepts the client's login, then serves the given responses, and disconnects after the last
     * one.
     */
    ScriptedServer loggedIn(byte[]... bytes) {
        answers.add(frame('m', new byte[] {1, 2, 3, 4}));
        answers.add(texts('r', "AuthenticationOK"));
        return answering(bytes);
    }

    NodeAddress address() {
        return new NodeAddress("pgpool", "127.0.0.1", socket.getLocalPort());
    }

    /**
     * Returns the received requests, each as its type and its strings, with {@code |} in place of
     * each NUL.
     */
    synchronized List<String> requests() {
        return List.copyOf(requests);
    }

    static byte[] texts(char type, String... texts) {
        return frame(type, (String.join("\0", texts) + "\0").getBytes(StandardCharsets.UTF_8));
    }

    static byte[] frame(char type, byte[] payload) {
        return raw(type, payload.length + 4, payload);
    }

    /** Returns a packet with an arbitrary length field, which need not match the payload. */
    static byte[] raw(char type, int length, byte[] payload) {
        return ByteBuffer.allocate(5 + payload.length)
                .put((byte) type)
                .putInt(length)
                .put(payload)
                .array();
    }

    static byte[] together(byte[]... frames) {
        ByteBuffer all = ByteBuffer.allocate(Stream.of(frames).mapToInt(f -> f.length).sum());
        Stream.of(frames).forEach(all::put);
        return all.array();
    }

    private void serve() {
        try (Socket client = socket.accept()) {
            DataInputStream in = new DataInputStream(client.getInputStream());
            OutputStream out = client.getOutputStream();
            while (!answers.isEmpty()) {
                char type = (char) in.readUnsignedByte();
                String texts = new String(in.readNBytes(in.readInt() - 4), StandardCharsets.UTF_8);
                synchronized (this) {
                    requests.add(type + " " + texts.replace('\0', '|'));
                }
                out.write(answers.remove());
                out.flush();
            }
        } catch (IOException e) {
            // The client has disconnected.
            return;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
