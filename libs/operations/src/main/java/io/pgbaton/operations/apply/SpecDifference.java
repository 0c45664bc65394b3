package io.pgbaton.operations.apply;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.SpecValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Lists the differences between two cluster specs, value by value, as in {@code nodes.pg3.priority:
 * 100 -> 50}.
 */
final class SpecDifference {

    private SpecDifference() {}

    /**
     * Returns one line for each value that differs, or an empty list if the specs are equivalent.
     */
    static List<String> between(ClusterSpec before, ClusterSpec after) {
        Map<String, String> old = values(before);
        Map<String, String> fresh = values(after);
        TreeSet<String> keys = new TreeSet<>(old.keySet());
        keys.addAll(fresh.keySet());
        List<String> lines = new ArrayList<>();
        for (String key : keys) {
            String was = old.get(key);
            String is = fresh.get(key);
            if (was == null) {
                lines.add("+ " + key + ": " + is);
            } else if (is == null) {
                lines.add("- " + key + ": " + was);
            } else if (!was.equals(is)) {
                lines.add("~ " + key + ": " + was + " -> " + is);
            }
        }
        return lines;
    }

    private static Map<String, String> values(ClusterSpec spec) {
        Map<String, String> values = new TreeMap<>();
        flatten("", SpecValues.of(spec), values);
        return values;
    }

    private static void flatten(String path, JsonNode node, Map<String, String> values) {
        if (node.isObject()) {
            node.properties().forEach(e -> flatten(child(path, e.getKey()), e.getValue(), values));
        } else if (node.isArray() && !node.isEmpty() && node.get(0).isObject()) {
            for (JsonNode item : node) {
                flatten(child(path, item.path("name").asText()), item, values);
            }
        } else {
            String text = node.isTextual() ? node.asText() : node.toString();
            values.put(path, text);
        }
    }

    private static String child(String path, String key) {
        return path.isEmpty() ? key : path + "." + key;
    }
}
