package io.pgbaton.lab.suite;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The state of some files of a checkout.
 *
 * @param byPath the kind of each file, and a hash of its content
 */
record FileHashes(SortedMap<String, String> byPath) {

    /** Reads all files except the documentation and the recorded durations. */
    static FileHashes ofSources(Path checkout) {
        return of(checkout, path -> !isManual(path) && !path.equals(Durations.FILE));
    }

    static FileHashes ofManual(Path checkout) {
        return of(checkout, FileHashes::isManual);
    }

    /** Returns one hash for all the files. */
    String combined() {
        return hash(byPath.toString().getBytes(UTF_8));
    }

    /** Returns the paths of the files that were added, changed or removed. */
    List<String> changedSince(FileHashes earlier) {
        return Stream.concat(byPath.keySet().stream(), earlier.byPath.keySet().stream())
                .distinct()
                .filter(path -> !Objects.equals(byPath.get(path), earlier.byPath.get(path)))
                .toList();
    }

    private static boolean isManual(String path) {
        return path.startsWith("docs/") || path.endsWith(".md");
    }

    private static FileHashes of(Path checkout, Predicate<String> included) {
        SortedMap<String, String> byPath = new TreeMap<>();
        SourceFiles.list(checkout).stream()
                .filter(included)
                .forEach(path -> byPath.put(path, describe(checkout.resolve(path))));
        return new FileHashes(byPath);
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
