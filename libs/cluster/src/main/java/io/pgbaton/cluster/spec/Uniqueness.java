package io.pgbaton.cluster.spec;

import java.util.HashMap;
import java.util.Map;

/** Rejects a value that occurs twice in a file, and reports the line of its first occurrence. */
final class Uniqueness {

    private final String advice;
    private final Map<String, Integer> lines = new HashMap<>();

    Uniqueness(String advice) {
        this.advice = advice;
    }

    /**
     * Records a value, and rejects it if it is a duplicate. An empty value is skipped, because it
     * has already been rejected.
     */
    void check(String value, String shown, Section section, String key) {
        if (value.isEmpty()) {
            return;
        }
        Integer before = lines.putIfAbsent(value, section.line(key));
        if (before != null) {
            section.reportProblem(
                    key, shown + " is used twice (also line " + before + "); " + advice);
        }
    }
}
