package io.pgbaton.connect.pcp;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A packet of pgpool-II's PCP protocol: a type, a length that includes its own four bytes, and a
 * payload that usually consists of NUL-terminated strings (pgpool-II, src/libs/pcp/pcp.c).
 */
record Frame(char type, byte[] payload) {

    /**
     * The maximum payload size in bytes. pgpool's packets are far smaller, so a larger one is not
     * PCP.
     */
    static final int MAX_LENGTH = 65_536;

    /** Encodes a PCP request. pgpool rejects a request of more than 259 bytes (pcp_worker.c). */
    static byte[] request(char type, String... texts) {
        ByteArrayOutputStream payload = new ByteArrayOutputStream();
        for (String text : texts) {
            payload.writeBytes(text.getBytes(StandardCharsets.UTF_8));
            payload.write(0);
        }
        return ByteBuffer.allocate(1 + Integer.BYTES + payload.size())
                .put((byte) type)
                .putInt(Integer.BYTES + payload.size())
                .put(payload.toByteArray())
                .array();
    }

    /** Returns the NUL-terminated strings in the payload. Bytes after the last NUL are ignored. */
    List<String> texts() {
        List<String> texts = new ArrayList<>();
        int begin = 0;
        for (int i = 0; i < payload.length; i++) {
            if (payload[i] == 0) {
                texts.add(new String(payload, begin, i - begin, StandardCharsets.UTF_8));
                begin = i + 1;
            }
        }
        return texts;
    }

    /**
     * Returns the message and detail of an error packet. In the payload, each field starts with a
     * letter that identifies it.
     */
    String error() {
        StringBuilder words = new StringBuilder();
        for (String text : texts()) {
            if (text.startsWith("M") || text.startsWith("D")) {
                words.append(words.isEmpty() ? "" : ": ").append(text.substring(1).strip());
            }
        }
        return words.isEmpty() ? "no error message was provided" : words.toString();
    }
}
