package io.pgbaton.cluster.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads a text file supplied by a user. The encoding is UTF-8 unless the file starts with a
 * byte-order mark, as files saved by Windows editors and shells often do.
 */
public final class UserFile {

    /**
     * The maximum file size in bytes. A user who names a device or a database by mistake gets an
     * error instead of a long wait.
     */
    private static final int MAX_BYTES = 16 << 20;

    private UserFile() {}

    /** The byte-order marks that identify a file's encoding (Unicode 16.0, section 23.8). */
    private enum Mark {
        UTF_8(StandardCharsets.UTF_8, 0xEF, 0xBB, 0xBF),
        UTF_16_LITTLE(StandardCharsets.UTF_16LE, 0xFF, 0xFE),
        UTF_16_BIG(StandardCharsets.UTF_16BE, 0xFE, 0xFF),
        NONE(StandardCharsets.UTF_8);

        private final Charset charset;
        private final int[] bytes;

        Mark(Charset charset, int... bytes) {
            this.charset = charset;
            this.bytes = bytes;
        }

        private boolean begins(byte[] content) {
            for (int i = 0; i < bytes.length; i++) {
                if (i >= content.length || (content[i] & 0xFF) != bytes[i]) {
                    return false;
                }
            }
            return true;
        }
    }

    /**
     * Reads a whole file, without its byte-order mark.
     *
     * @throws CharacterCodingException if the file is not text
     */
    public static String read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(in);
        }
    }

    /**
     * Reads a stream to its end, without its byte-order mark.
     *
     * @throws CharacterCodingException if the content is not text
     */
    public static String read(InputStream in) throws IOException {
        byte[] content = in.readNBytes(MAX_BYTES + 1);
        if (content.length > MAX_BYTES) {
            throw new IOException("the file is larger than " + (MAX_BYTES >> 20) + " MiB");
        }
        String text = decoded(content);
        if (text.indexOf('\0') >= 0) {
            throw new CharacterCodingException();
        }
        return text;
    }

    private static String decoded(byte[] content) throws CharacterCodingException {
        for (Mark mark : Mark.values()) {
            if (mark.begins(content)) {
                int from = mark.bytes.length;
                return mark.charset
                        .newDecoder()
                        .decode(ByteBuffer.wrap(content, from, content.length - from))
                        .toString();
            }
        }
        throw new AssertionError("Mark.NONE must match every file");
    }
}
