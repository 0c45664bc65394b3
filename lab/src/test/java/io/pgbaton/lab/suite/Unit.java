package io.pgbaton.lab.suite;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The smallest part of a suite that is run and recorded: one test class or one script.
 *
 * @param subjects the subjects of a long unit, as in {@code lab/long-tests.txt}
 * @param readsManual whether a change of the documentation can change the result
 */
record Unit(
        String name,
        Tier tier,
        Set<String> subjects,
        Environment environment,
        Action action,
        boolean readsManual) {

    /** Ends the name of the unit that runs a whole class, if only some of its tests are long. */
    static final String WITH_LONG_TESTS = "+long";

    /** The smallest suite that includes a unit. */
    enum Tier {
        CORE,
        STANDARD,
        LONG
    }

    /** What a unit runs. */
    sealed interface Action {}

    /**
     * A JUnit class of the module {@code lab}.
     *
     * @param properties system properties that are set while the class runs
     */
    record JUnitClass(String className, boolean withLongTests, Map<String, String> properties)
            implements Action {}

    /** A function of {@code lab/scripts/test-units.sh}, with its arguments. */
    record Script(List<String> arguments) implements Action {}

    /** Such a function that runs Maven's tests, whose reports are part of the result. */
    record MavenTests(String function) implements Action {}
}
