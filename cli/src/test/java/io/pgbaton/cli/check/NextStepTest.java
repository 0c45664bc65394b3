package io.pgbaton.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.check.CheckReport;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NextStepTest {

    @ParameterizedTest
    @CsvSource({
        "Patroni, 16, 3, migrate from-patroni --dry-run",
        "Patroni, 14, 3, upgrade to PostgreSQL 15",
        ", 15, 2, check --write",
        ", 17, 1, add a standby",
        "pgbaton, 17, 3, pgbaton status",
        "repmgr, 17, 3, replace repmgr",
        "CloudNativePG, 17, 3, cannot take over"
    })
    void shouldEndWithTheStepThatFitsTheCluster(
            @Nullable String manager, int version, int nodes, String step) {
        // Given
        CheckReport.Node node =
                new CheckReport.Node(
                        "db1",
                        "db1:5432",
                        version,
                        CheckReport.Role.PRIMARY,
                        null,
                        false,
                        null,
                        null);
        CheckReport.Answer yes = CheckReport.Answer.YES;

        // When
        String text =
                CheckText.of(
                        new CheckReport(
                                "",
                                CheckReport.Verdict.GOOD,
                                "db1",
                                List.of(),
                                yes,
                                manager,
                                yes,
                                yes,
                                Collections.nCopies(nodes, node),
                                List.of(),
                                List.of()));

        // Then
        assertThat(text.substring(text.lastIndexOf("\n\n") + 2).replace('\n', ' '))
                .startsWith("Next step: ")
                .contains(step);
    }
}
