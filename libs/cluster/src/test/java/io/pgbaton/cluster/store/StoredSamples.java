package io.pgbaton.cluster.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Loads the samples of what released versions stored; see {@code stored/README.md}. */
public final class StoredSamples {

    /** The versions that have samples, oldest first. 0.0.0 stands for builds before 0.1.0. */
    public static final List<String> RELEASES =
            List.of("0.0.0", "0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0");

    private StoredSamples() {}

    /**
     * One line of a sample file.
     *
     * @param release the first version that stored this value under this name
     * @param name an etcd key, or whatever else identifies the value in its directory
     */
    public record Sample(String release, String name, String json) {

        /**
         * Returns how another JSON text differs from this one, as {@code /field: old -> new}. The
         * positions in arrays are compared, but not printed.
         */
        public List<String> differences(String other) {
            Map<String, String> before = leaves(json);
            Map<String, String> after = leaves(other);
            return Stream.concat(before.keySet().stream(), after.keySet().stream())
                    .distinct()
                    .filter(path -> !Objects.equals(before.get(path), after.get(path)))
                    .map(path ->
                            "%s: %s -> %s"
                                    .formatted(
                                            path.replaceAll("/\\d+\\b", ""),
                                            before.getOrDefault(path, "absent"),
                                            after.getOrDefault(path, "absent")))
                    .toList();
        }

        @Override
        public String toString() {
            return release + " " + name;
        }
    }

    /** Returns all samples in a directory, oldest first. */
    public static List<Sample> in(String directory) {
        List<Sample> samples =
                RELEASES.stream().flatMap(release -> lines(directory, release)).toList();
        if (samples.isEmpty()) {
            throw new IllegalArgumentException("there are no samples in " + directory);
        }
        return samples;
    }

    /** Returns the newest sample of each name up to a release. */
    public static List<Sample> asOf(String release, String directory) {
        Map<String, Sample> newest = new TreeMap<>();
        in(directory).stream()
                .filter(sample -> RELEASES.indexOf(sample.release()) <= RELEASES.indexOf(release))
                .forEach(sample -> newest.put(sample.name(), sample));
        return List.copyOf(newest.values());
    }

    /** Returns a store with all keys as a release stored them, written in one transaction. */
    public static MemoryStore etcdOf(String release) {
        MemoryStore store = new MemoryStore();
        store.commit(
                null,
                asOf(release, "etcd").stream()
                        .<Change<?>>map(sample ->
                                Change.create(
                                        new Key<>(sample.name(), RawValue.class),
                                        new RawValue(sample.json())))
                        .toList());
        return store;
    }

    /** Returns the content of a sample file. */
    public static byte[] file(String name) {
        return find(name).orElseThrow();
    }

    private static Stream<Sample> lines(String directory, String release) {
        return find(directory + "/" + release + ".txt").stream()
                .flatMap(bytes -> new String(bytes, UTF_8).lines())
                .map(line -> line.split(" ", 2))
                .map(parts -> new Sample(release, parts[0], parts[1]));
    }

    private static Optional<byte[]> find(String name) {
        try (InputStream in = StoredSamples.class.getResourceAsStream("/stored/" + name)) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, String> leaves(String json) {
        Map<String, String> leaves = new TreeMap<>();
        addLeaves("", Json.read(json, JsonNode.class), leaves);
        return leaves;
    }

    private static void addLeaves(String path, JsonNode node, Map<String, String> leaves) {
        if (node.isEmpty()) {
            leaves.put(path, node.toString());
        } else if (node.isArray()) {
            IntStream.range(0, node.size())
                    .forEach(i -> addLeaves(path + "/" + i, node.get(i), leaves));
        } else {
            node.forEachEntry((name, value) -> addLeaves(path + "/" + name, value, leaves));
        }
    }
}
