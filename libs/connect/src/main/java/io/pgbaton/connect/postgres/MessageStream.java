package io.pgbaton.connect.postgres;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Reads and writes the messages of PostgreSQL's protocol 3.0 (PostgreSQL manual, "Message
 * Formats"). One thread may read while another writes.
 */
final class MessageStream {

    /** A message from the server; reading its fields advances the body. */
    record Message(char type, ByteBuffer body) {

        /** Reads the next zero-terminated string. */
        String string() {
            ByteArrayOutputStream text = new ByteArrayOutputStream();
            for (byte next = body.get(); next != 0; next = body.get()) {
                text.write(next);
            }
            return text.toString(StandardCharsets.UTF_8);
        }

        byte[] bytes(int length) {
            if (length < 0 || length > body.remaining()) {
                throw new IllegalArgumentException("a field is longer than its message");
            }
            byte[] bytes = new byte[length];
            body.get(bytes);
            return bytes;
        }

        String text(int length) {
            return new String(bytes(length), StandardCharsets.UTF_8);
        }

        /** Parses this message as an ErrorResponse. */
        ServerError error() {
            Map<Character, String> fields = new HashMap<>();
            for (byte code = body.get(); code != 0; code = body.get()) {
                fields.put((char) code, string());
            }
            String state = fields.getOrDefault('C', "XX000");
            return new ServerError(
                    state,
                    "%s: %s (%s)"
                            .formatted(
                                    fields.getOrDefault('S', "ERROR"),
                                    fields.getOrDefault('M', ""),
                                    state));
        }
    }

    /** An error that the server reported. */
    record ServerError(String sqlState, String text) {}

    private final DataInputStream in;
    private final OutputStream out;

    MessageStream(InputStream in, OutputStream out) {
        this.in = new DataInputStream(new BufferedInputStream(in));
        this.out = out;
    }

    Message read() throws IOException {
        try {
            char type = (char) in.readUnsignedByte();
            int length = in.readInt() - Integer.BYTES;
            if (length < 0 || length > AnswerLimit.MAX_BYTES) {
                throw notPostgres();
            }
            byte[] body = in.readNBytes(length);
            if (body.length < length) {
                throw closed();
            }
            return new Message(type, ByteBuffer.wrap(body));
        } catch (EOFException _) {
            throw closed();
        }
    }

    static IOException notPostgres() {
        return new IOException("the server does not use the PostgreSQL protocol; check the port");
    }

    static IOException closed() {
        return new IOException("the server closed the connection");
    }

    /** Sends the StartupMessage, which has no type byte. */
    void sendStartup(Map<String, String> parameters) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(int32(3 << 16));
        parameters.forEach((name, value) -> {
            body.writeBytes(readString(name));
            body.writeBytes(readString(value));
        });
        body.write(0);
        out.write(framed(new byte[0], body.toByteArray()));
        out.flush();
    }

    void send(char type, byte[]... fields) throws IOException {
        out.write(framed(new byte[] {(byte) type}, fields));
        out.flush();
    }

    private static byte[] framed(byte[] type, byte[]... fields) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (byte[] field : fields) {
            body.writeBytes(field);
        }
        return ByteBuffer.allocate(type.length + Integer.BYTES + body.size())
                .put(type)
                .putInt(Integer.BYTES + body.size())
                .put(body.toByteArray())
                .array();
    }

    static byte[] readString(String text) {
        return (text + '\0').getBytes(StandardCharsets.UTF_8);
    }

    static byte[] int32(int value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
    }
}
