/**
 * The program behind {@code ./pgbaton test}: it discovers the tests, selects and runs a suite,
 * stores each result, and reports whether the suite has passed. {@code lab/scripts/test.sh} builds
 * the project and starts {@link io.pgbaton.lab.suite.SuiteCommand}.
 */
@NullMarked
package io.pgbaton.lab.suite;

import org.jspecify.annotations.NullMarked;
