package io.pgbaton.operations.readiness;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The primary and one of its standbys, and the differences found between them. Not thread-safe. */
final class NodePair {

    private static final int MAX_LISTED = 5;

    final NodeProfile primary;
    final NodeProfile standby;

    private final String primaryName;
    private final String standbyName;
    private final AllowedDifferences allowed;
    private final List<ReadinessFinding> defects = new ArrayList<>();
    private final List<ReadinessFinding> unchecked = new ArrayList<>();
    private final Set<String> outages = new TreeSet<>();

    NodePair(
            Map.Entry<String, NodeProfile> primary,
            Map.Entry<String, NodeProfile> standby,
            AllowedDifferences allowed) {
        this.primary = primary.getValue();
        this.standby = standby.getValue();
        this.primaryName = primary.getKey();
        this.standbyName = standby.getKey();
        this.allowed = allowed;
    }

    String primaryName() {
        return primaryName;
    }

    String standbyName() {
        return standbyName;
    }

    boolean allows(String name) {
        return allowed.allows(name, primaryName, standbyName);
    }

    /**
     * Reports a difference, unless it is declared as intended.
     *
     * @param name the name under which the difference can be declared
     * @param outage whether clients would fail, or get wrong results, once the standby is promoted
     */
    void reportDifference(String name, boolean outage, String text) {
        if (!allows(name)) {
            defects.add(
                    new ReadinessFinding(
                            standbyName,
                            outage ? ReadinessFinding.Weight.UNFIT : ReadinessFinding.Weight.WEAK,
                            text + allowed.hint(name)));
            if (outage) {
                outages.add(name);
            }
        }
    }

    /**
     * Reports something that could not be compared, unless a difference in it is declared as
     * intended.
     */
    void reportUnknown(String name, String text) {
        if (!allows(name)) {
            unchecked.add(ReadinessFinding.weak(standbyName, text));
        }
    }

    /** Returns the names of the differences with which clients would fail, or get wrong results. */
    Set<String> outages() {
        return outages;
    }

    Readiness result() {
        return new Readiness(defects, new TreeMap<>(), unchecked);
    }

    /** Lists the first few names, followed by the number of the remaining ones. */
    static String abbreviateList(Collection<String> names) {
        int more = names.size() - MAX_LISTED;
        return names.stream().limit(MAX_LISTED).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
