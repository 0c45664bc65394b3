package io.pgbaton.lab.suite;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Identifies the files that were tested.
 *
 * @param sources a hash of all files except the documentation and the recorded durations
 * @param manual a hash of the documentation
 */
record Fingerprint(String sources, String manual) {

    static Fingerprint of(Path checkout) {
        try {
            MessageDigest sources = MessageDigest.getInstance("SHA-256");
            MessageDigest manual = MessageDigest.getInstance("SHA-256");
            for (String path : SourceFiles.list(checkout)) {
                if (path.startsWith("docs/") || path.endsWith(".md")) {
                    add(manual, path, checkout.resolve(path));
                } else if (!path.equals(Durations.FILE)) {
                    add(sources, path, checkout.resolve(path));
                }
            }
            return new Fingerprint(hex(sources), hex(manual));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the files of " + checkout, e);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the part of this fingerprint that the result of a unit depends on. */
    Fingerprint relevantTo(Unit unit) {
        return unit.readsManual() ? this : new Fingerprint(sources, "");
    }

    private static void add(MessageDigest digest, String path, Path file) throws IOException {
        boolean link = Files.isSymbolicLink(file);
        byte[] content =
                link
                        ? Files.readSymbolicLink(file).toString().getBytes(UTF_8)
                        : Files.readAllBytes(file);
        String kind = link ? "link" : Files.isExecutable(file) ? "program" : "file";
        digest.update("%s\0%s %d\0".formatted(path, kind, content.length).getBytes(UTF_8));
        digest.update(content);
    }

    private static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest(), 0, 10);
    }
}
