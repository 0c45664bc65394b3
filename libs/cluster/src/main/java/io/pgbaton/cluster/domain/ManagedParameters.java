package io.pgbaton.cluster.domain;

import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A node's record of the parameters that pgbaton has set on it. It is stored as JSON in the node's
 * own postgresql.auto.conf, so that {@code node prepare} can roll a value back without etcd.
 *
 * @param entries the parameters, by name
 * @param unfinished whether a change was begun, and the configuration may not have been reloaded
 */
public record ManagedParameters(SortedMap<String, Entry> entries, boolean unfinished) {

    /** The setting that holds the record. */
    public static final String SETTING = "pgbaton.parameters";

    /** The record of a node on which pgbaton has set no parameter. */
    public static final ManagedParameters NONE = new ManagedParameters(new TreeMap<>(), false);

    /**
     * One parameter.
     *
     * @param value the declared value; null if the parameter is no longer declared
     * @param fallback the value that the server last ran with; null if a change needs no restart
     * @param error PostgreSQL's error if the value kept this node from starting; otherwise null
     */
    public record Entry(
            @Nullable String value, @Nullable String fallback, @Nullable String error) {}

    public ManagedParameters {
        Objects.requireNonNull(entries, "entries");
    }

    /** Returns this record with one entry added or replaced. */
    public ManagedParameters with(String name, Entry entry) {
        SortedMap<String, Entry> changed = new TreeMap<>(entries);
        changed.put(name, entry);
        return new ManagedParameters(changed, unfinished);
    }

    /**
     * Returns a message for each declared value that kept the node from starting, by parameter.
     *
     * @param declared the parameters of the cluster file
     */
    public SortedMap<String, String> rejections(String node, Map<String, String> declared) {
        SortedMap<String, String> messages = new TreeMap<>();
        entries.forEach((name, entry) -> {
            String value = declared.get(name);
            if (value != null && value.equals(entry.value()) && entry.error() != null) {
                messages.put(
                        name,
                        "%s = %s kept %s from starting and was rolled back (%s); change it in spec.parameters"
                                .formatted(name, value, node, entry.error()));
            }
        });
        return messages;
    }
}
