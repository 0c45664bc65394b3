package io.pgbaton.operations.readiness;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds standbys whose hosts sort text differently from the primary's. A standby has the primary's
 * indexes, but searches them in the order of its own C or ICU library.
 */
final class CollationDifferences {

    private static final String NAME = "collation";

    private static final String EFFECT =
            "indexes on text may return wrong results there; use the same operating system release on all hosts, or reindex after the promotion";

    private static final Map<String, String> PROVIDERS =
            Map.of("c", "C library", "i", "ICU library");

    private CollationDifferences() {}

    static void compare(NodePair pair, UsageSurvey survey) {
        if (pair.allows(NAME)) {
            return;
        }
        boolean reported = false;
        for (NodeProfile.DatabaseLocale primary : pair.primary.software().locales()) {
            for (NodeProfile.DatabaseLocale standby : pair.standby.software().locales()) {
                if (primary.installed() && primary.database().equals(standby.database())) {
                    reported |= database(pair, primary, standby);
                }
            }
        }
        if (!reported) {
            pair.primary
                    .software()
                    .collationVersions()
                    .forEach((provider, version) ->
                            compareExplicitCollations(pair, survey, provider, version));
        }
    }

    private static boolean database(
            NodePair pair, NodeProfile.DatabaseLocale primary, NodeProfile.DatabaseLocale standby) {
        if (!standby.installed()) {
            pair.reportDifference(
                    NAME,
                    true,
                    "lacks the locale %s, so clients cannot connect to database %s there: install the locale on that host, and restart"
                            .formatted(standby.name(), standby.database()));
            return true;
        }
        if (Objects.equals(primary.actual(), standby.actual())) {
            return false;
        }
        pair.reportDifference(
                NAME,
                true,
                "has collation version %s for %s of database %s, but the primary has %s: %s"
                        .formatted(
                                shown(standby.actual()),
                                standby.name(),
                                standby.database(),
                                shown(primary.actual()),
                                EFFECT));
        return true;
    }

    /**
     * Compares the library version behind the collations that columns, indexes or domains specify
     * explicitly.
     */
    private static void compareExplicitCollations(
            NodePair pair, UsageSurvey survey, String provider, String primary) {
        String standby = pair.standby.software().collationVersions().get(provider);
        if (primary.equals(standby)) {
            return;
        }
        String differs =
                "has collation version %s in its %s, but the primary has %s"
                        .formatted(shown(standby), PROVIDERS.get(provider), primary);
        List<String> using = survey.using(usage -> usage.collationProviders().contains(provider));
        if (!using.isEmpty()) {
            pair.reportDifference(
                    NAME,
                    true,
                    "%s, and database %s uses it: %s"
                            .formatted(differs, NodePair.abbreviateList(using), EFFECT));
        } else if (!survey.unread().isEmpty()) {
            pair.reportDifference(
                    NAME,
                    false,
                    "%s; database %s could not be read, and if it uses such collations, %s"
                            .formatted(differs, NodePair.abbreviateList(survey.unread()), EFFECT));
        }
    }

    /**
     * Reports databases whose recorded collation version differs from the current one on the
     * primary's host.
     */
    static Readiness checkRecordedVersions(
            String node, NodeProfile primary, AllowedDifferences allowed) {
        List<ReadinessFinding> found = new ArrayList<>();
        for (NodeProfile.DatabaseLocale locale : primary.software().locales()) {
            String recorded = locale.recorded();
            String actual = locale.actual();
            if (recorded != null
                    && actual != null
                    && !recorded.equals(actual)
                    && !allowed.allows(NAME, node)) {
                found.add(
                        ReadinessFinding.weak(
                                node,
                                "has collation version %s for %s, but the indexes of database %s were built with %s: reindex it, then run ALTER DATABASE ... REFRESH COLLATION VERSION%s"
                                        .formatted(
                                                actual,
                                                locale.name(),
                                                locale.database(),
                                                recorded,
                                                allowed.hint(NAME))));
            }
        }
        return new Readiness(found);
    }

    private static String shown(@Nullable String version) {
        return version == null ? "(none)" : version;
    }
}
