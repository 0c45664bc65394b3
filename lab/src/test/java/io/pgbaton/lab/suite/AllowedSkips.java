package io.pgbaton.lab.suite;

import static java.util.stream.Collectors.toSet;

import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.suite.Outcome.Problem;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The tests that may be skipped. Any other skipped test fails the run. */
record AllowedSkips(Set<String> tests) implements Predicate<Problem> {

    static final String FILE = "lab/allowed-skips.txt";

    static AllowedSkips of(Path checkout) {
        return parse(TextFiles.read(checkout.resolve(FILE)));
    }

    static AllowedSkips parse(String table) {
        List<String> rows = TextFiles.rows(table);
        return new AllowedSkips(rows.stream().map(AllowedSkips::testOf).collect(toSet()));
    }

    private static String testOf(String row) {
        String[] columns = row.strip().split("\\s+", 2);
        if (columns.length < 2) {
            throw new LabFailure(
                    FILE + ": " + columns[0] + " has no reason",
                    "Write after its name why the test may be skipped.");
        }
        return columns[0];
    }

    @Override
    public boolean test(Problem skipped) {
        return tests.contains(skipped.test());
    }
}
