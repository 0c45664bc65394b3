package io.pgbaton.coordinator.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.coordinator.domain.Fixtures;
import io.pgbaton.operations.readiness.Readiness;
import io.pgbaton.operations.readiness.ReadinessFinding;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The primary is pg1. */
class NotReadyNodesTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    # case                              | listed  | answering   | unfit   | listed afterwards
                    an unfit standby                    |         | pg1 pg2 pg3 | pg2     | pg2
                    a repaired standby                  | pg2     | pg1 pg2 pg3 |         |
                    a standby that is down              | pg2     | pg1 pg3     |         | pg2
                    a failed primary                    | pg2     | pg2 pg3     |         | pg2
                    a primary that was ready            |         | pg1 pg2 pg3 | pg1     |
                    a primary that is still unfit       | pg1     | pg1 pg2 pg3 | pg1     | pg1
                    a repaired primary                  | pg1     | pg1 pg2 pg3 |         |
                    a primary that lacks a comparison   | pg1     | pg1 pg2     |         | pg1
                    a primary like an unfit standby     | pg1 pg2 | pg1 pg2 pg3 |         | pg1
                    a node that is no longer declared   | pg9     | pg1 pg2 pg3 |         |
                    """)
    void shouldListTheNodesThatWereLastFoundNotReady(
            String name,
            @Nullable String listed,
            String answering,
            @Nullable String unfit,
            @Nullable String expected) {
        // Given
        NotReadyNodes nodes = new NotReadyNodes(names("pg1 pg2 pg3"));
        Readiness found =
                new Readiness(
                        names(unfit).stream()
                                .map(node -> ReadinessFinding.unfit(node, name))
                                .toList());

        // When
        nodes.update(found, names(answering), "pg1", names(listed));

        // Then
        assertThat(
                        nodes.applyTo(Fixtures.topology(3, 1).withNotReady(names(listed)))
                                .nodesNotReady())
                .isEqualTo(names(expected));
    }

    private static Set<String> names(@Nullable String text) {
        return text == null ? Set.of() : Set.of(text.split(" "));
    }
}
