package io.pgbaton.lab.suite;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * Identifies the files that were tested.
 *
 * @param sources a hash of all files except the documentation and the recorded durations
 * @param manual a hash of the documentation
 */
record Fingerprint(String sources, String manual) {

    static Fingerprint of(Path checkout) {
        List<String> paths = SourceFiles.list(checkout);
        return new Fingerprint(
                hash(
                        checkout,
                        paths.stream().filter(p -> !isManual(p) && !p.equals(Durations.FILE))),
                hash(checkout, paths.stream().filter(Fingerprint::isManual)));
    }

    /** Returns the part of this fingerprint that the result of a unit depends on. */
    Fingerprint relevantTo(Unit unit) {
        return unit.readsManual() ? this : new Fingerprint(sources, "");
    }

    private static boolean isManual(String path) {
        return path.startsWith("docs/") || path.endsWith(".md");
    }

    private static String hash(Path checkout, Stream<String> paths) {
        return hash(
                paths.map(path -> path + " " + describe(checkout.resolve(path)))
                        .collect(joining("\n"))
                        .getBytes(UTF_8));
    }

    private static String describe(Path file) {
        try {
            if (Files.isSymbolicLink(file)) {
                return "link " + Files.readSymbolicLink(file);
            }
            return (Files.isExecutable(file) ? "program " : "file ")
                    + hash(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    private static String hash(byte[] content) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(content);
            return HexFormat.of().formatHex(digest, 0, 10);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
