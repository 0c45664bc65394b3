package io.pgbaton.operations.readiness;

import io.pgbaton.connect.node.ControlSession;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Finds extensions and libraries that the primary's databases need and a standby's host lacks. */
final class ExtensionDifferences {

    private final NodePair pair;
    private final UsageSurvey survey;

    /**
     * The extensions and libraries that the standby lacks, but that none of the readable databases
     * needs.
     */
    private final SortedSet<String> perhapsUnused = new TreeSet<>();

    private ExtensionDifferences(NodePair pair, UsageSurvey survey) {
        this.pair = pair;
        this.survey = survey;
    }

    static void compare(NodePair pair, UsageSurvey survey) {
        ExtensionDifferences differences = new ExtensionDifferences(pair, survey);
        differences.libraries(differences.compareExtensions());
        differences.unread();
    }

    /** Reports missing and outdated extensions, and returns the names of the missing ones. */
    private Set<String> compareExtensions() {
        Map<String, String> primary = pair.primary.software().extensions();
        Map<String, String> standby = pair.standby.software().extensions();
        Set<String> missing = new TreeSet<>();
        if (primary == null || standby == null) {
            pair.reportUnknown(
                    "extension",
                    "whether it has the primary's extensions, because pg_available_extensions could not be read");
            return missing;
        }
        primary.forEach((name, version) -> {
            String there = standby.get(name);
            if (there == null) {
                missing.add(name);
                lacks(
                        "extension:" + name,
                        "the extension " + name,
                        usage -> usage.extensions().containsKey(name));
            } else if (isOlder(there, version)) {
                lacks(
                        "extension:" + name,
                        "a version of the extension %s later than %s".formatted(name, there),
                        usage -> isOlder(there, usage.extensions().getOrDefault(name, there)));
            }
        });
        return missing;
    }

    private void libraries(Set<String> missingExtensions) {
        Set<String> primary = pair.primary.software().libraries();
        Set<String> standby = pair.standby.software().libraries();
        if (primary == null || standby == null) {
            pair.reportUnknown(
                    "library",
                    "whether it has the libraries of the primary's extensions, which only a superuser or the control role with the current grants.sql can list");
            return;
        }
        for (String library : new TreeSet<>(primary)) {
            if (standby.contains(library) || missingExtensions.contains(library)) {
                continue;
            }
            if (pair.primary.slots().stream().anyMatch(slot -> library.equals(slot.plugin()))) {
                pair.reportDifference(
                        "library:" + library,
                        false,
                        "lacks the output plugin %s, which a logical replication slot uses: install it on that host"
                                .formatted(library));
            } else {
                lacks(
                        "library:" + library,
                        "the library " + library,
                        usage -> usage.libraries().contains(library));
            }
        }
    }

    private void lacks(String name, String what, Predicate<DatabaseUsage> needs) {
        if (pair.allows(name)) {
            return;
        }
        List<String> databases = survey.using(needs);
        if (databases.isEmpty()) {
            perhapsUnused.add(name);
            return;
        }
        // grants.sql installs dblink in database postgres, where clients do not depend on it.
        boolean ours =
                name.endsWith(":dblink") && databases.equals(List.of(ControlSession.DATABASE));
        pair.reportDifference(
                name,
                !ours,
                "lacks %s, which database %s uses: after a failover statements that need it would fail; install it on that host"
                        .formatted(what, NodePair.abbreviateList(databases)));
    }

    private void unread() {
        if (!perhapsUnused.isEmpty() && !survey.unread().isEmpty()) {
            pair.reportDifference(
                    perhapsUnused.first(),
                    false,
                    "lacks software that the primary's host has (%s), and database %s could not be read to check whether it is used: install the same packages, or allow this role to connect there"
                            .formatted(
                                    NodePair.abbreviateList(perhapsUnused),
                                    NodePair.abbreviateList(survey.unread())));
        }
    }

    /**
     * Returns whether the first version is older than the second, comparing only the numbers in
     * them.
     */
    private static boolean isOlder(String one, String other) {
        return Arrays.compare(numbers(one), numbers(other)) < 0;
    }

    private static long[] numbers(String version) {
        return Pattern.compile("\\d{1,18}")
                .matcher(version)
                .results()
                .mapToLong(match -> Long.parseLong(match.group()))
                .toArray();
    }
}
