package io.pgbaton.coordinator.domain.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.Fixtures;
import io.pgbaton.coordinator.domain.SourceReports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Checks the verdict transitions that one changed report can cause against the table in the
 * specification (docs/design/failover.md, "From verdict to verdict"). Tries every combination of
 * reports, and every change of one of them.
 */
class VerdictTransitionsTest {

    private static final Path SPECIFICATION = Path.of("..", "docs", "design", "failover.md");
    private static final Pattern ROW =
            Pattern.compile("\\| ([a-z][a-z-]*) \\| ([a-z][a-z, -]*) \\|");

    private static final ClusterSpec FOUR = Fixtures.spec(4);

    /** A topology with {@code ANY 1 (pg2, pg3)}, in which the primary is on timeline 2. */
    private static final Topology SECOND =
            new Topology(
                    Fixtures.topology(3, 1).epoch(),
                    "pg1",
                    Fixtures.topology(3, 1).rule(),
                    null,
                    2,
                    Fixtures.NOW,
                    "failover");

    private static final Map<SourceReports, String> VERDICTS = new HashMap<>();
    private static final SortedSet<String> TAKEN = new TreeSet<>();

    @BeforeAll
    static void judge() {
        for (SourceReports words : SourceReports.all()) {
            VERDICTS.put(words, Judge.judge(FOUR, SECOND, words.evidence()).verdict().label());
        }
        VERDICTS.forEach((words, from) -> {
            for (SourceReports next : words.changed()) {
                String to = Objects.requireNonNull(VERDICTS.get(next));
                if (!to.equals(from)) {
                    TAKEN.add(from + " -> " + to);
                }
            }
        });
    }

    @Test
    void shouldChangeVerdictsAsSpecified() throws IOException {
        // When
        SortedSet<String> specified = specification();

        // Then
        assertThat(missing(specified, TAKEN)).as("never taken").isEmpty();
        assertThat(missing(TAKEN, specified)).as("taken, not allowed").isEmpty();
    }

    @Test
    void shouldReachEveryVerdict() {
        assertThat(new TreeSet<>(VERDICTS.values()))
                .hasSize(Verdict.class.getPermittedSubclasses().length);
    }

    /**
     * At least two reports must change to turn a healthy primary into a failed one, or the reverse.
     */
    @Test
    void shouldNotFlipBetweenHealthyAndFailedOnOneReport() {
        assertThat(TAKEN)
                .contains("suspected -> dead", "unreachable-from -> silent")
                .doesNotContain("healthy -> dead", "healthy -> silent")
                .doesNotContain("dead -> healthy", "silent -> healthy");
    }

    /** Returns every pair of verdicts except those that the specification's table excludes. */
    private static SortedSet<String> specification() throws IOException {
        SortedSet<String> verdicts = new TreeSet<>(VERDICTS.values());
        SortedSet<String> arrows = new TreeSet<>();
        for (String from : verdicts) {
            for (String to : verdicts) {
                if (!to.equals(from)) {
                    arrows.add(from + " -> " + to);
                }
            }
        }
        SortedSet<String> excluded = excluded();
        assertThat(arrows).containsAll(excluded);
        arrows.removeAll(excluded);
        return arrows;
    }

    private static SortedSet<String> excluded() throws IOException {
        String text = Files.readString(SPECIFICATION);
        int section = text.indexOf("### From verdict to verdict");
        assertThat(section).isPositive();
        SortedSet<String> arrows = new TreeSet<>();
        Matcher rows = ROW.matcher(text.substring(section, text.indexOf("\n## ", section)));
        while (rows.find()) {
            for (String to : rows.group(2).split(", ")) {
                arrows.add(rows.group(1) + " -> " + to);
            }
        }
        return arrows;
    }

    private static SortedSet<String> missing(SortedSet<String> of, SortedSet<String> in) {
        SortedSet<String> missing = new TreeSet<>(of);
        missing.removeAll(in);
        return missing;
    }
}
