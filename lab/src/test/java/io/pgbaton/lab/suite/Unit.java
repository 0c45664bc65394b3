package io.pgbaton.lab.suite;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The smallest part of a suite that is run and recorded: one script, or those tests of a class that
 * belong to the same suite.
 *
 * @param subject one of the {@link Subjects}; present exactly if the unit is long
 * @param readsManual whether a change of the documentation can change the result
 */
record Unit(
        String name,
        Tier tier,
        Optional<String> subject,
        Environment environment,
        Action action,
        boolean readsManual) {

    /** The smallest suite that includes a unit. */
    enum Tier {
        CORE,
        STANDARD,
        LONG;

        /** Returns the suffix of a unit whose class also has tests of a smaller suite. */
        String suffix() {
            return "+" + name().toLowerCase(Locale.ROOT);
        }
    }

    /** What a unit runs. */
    sealed interface Action {}

    /**
     * A JUnit class of the module {@code lab}.
     *
     * @param tier which of its tests run
     * @param properties system properties that are set while the class runs
     */
    record JUnitClass(String className, Tier tier, Map<String, String> properties)
            implements Action {}

    /** A function of {@code lab/scripts/test-units.sh}, with its arguments. */
    record Script(List<String> arguments) implements Action {}

    /** Such a function that runs Maven's tests, whose reports are part of the result. */
    record MavenTests(String function) implements Action {}
}
