package io.pgbaton.operations.patroni;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.Set;

/**
 * Interprets configuration values as Patroni does. Patroni has different rules for settings and for
 * tags.
 */
final class PatroniValues {

    private static final Set<String> ON = Set.of("on", "true", "yes", "1");

    private PatroniValues() {}

    /**
     * Returns whether a boolean setting is on (patroni/utils.py, parse_bool). An unrecognized
     * spelling counts as off.
     */
    static boolean isOn(JsonNode setting) {
        return ON.contains(setting.asText().toLowerCase(Locale.ROOT));
    }

    /**
     * Returns whether a tag is true by Python's rules (patroni/tags.py), under which even the
     * string "false" is true.
     */
    static boolean isSet(JsonNode tag) {
        if (tag.isTextual()) {
            return !tag.asText().isEmpty();
        }
        return tag.isContainerNode() ? !tag.isEmpty() : tag.asDouble() != 0;
    }

    /**
     * Returns whether a priority tag is a number that rounds to zero or less, which excludes the
     * member.
     */
    static boolean excludes(JsonNode priority) {
        return !priority.isBoolean() && Math.rint(priority.asDouble(1)) <= 0;
    }
}
