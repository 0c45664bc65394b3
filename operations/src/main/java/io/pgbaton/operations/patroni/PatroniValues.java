package io.pgbaton.operations.patroni;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.Set;

/** Reads values as Patroni does, which has one rule for settings and another for tags. */
final class PatroniValues {

    private static final Set<String> ON = Set.of("on", "true", "yes", "1");

    private PatroniValues() {}

    /** A setting (patroni/utils.py, parse_bool): any other spelling counts as off. */
    static boolean isOn(JsonNode setting) {
        return ON.contains(setting.asText().toLowerCase(Locale.ROOT));
    }

    /** A tag (patroni/tags.py) is true as Python has it: even the string "false" is. */
    static boolean isSet(JsonNode tag) {
        if (tag.isTextual()) {
            return !tag.asText().isEmpty();
        }
        return tag.isContainerNode() ? !tag.isEmpty() : tag.asDouble() != 0;
    }

    /** Whether a priority is a number that excludes the member. */
    static boolean excludes(JsonNode priority) {
        return !priority.isBoolean() && Math.rint(priority.asDouble(1)) <= 0;
    }
}
