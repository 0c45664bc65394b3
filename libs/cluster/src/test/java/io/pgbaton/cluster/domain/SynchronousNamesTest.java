package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SynchronousNamesTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | 0 | ''",
                "db2 | 1 | db2",
                "DB2 , db3 | 1 | DB2;db3",
                "first_one, any2 | 1 | first_one;any2",
                "2 (a, b, c) | 2 | a;b;c",
                "FIRST 2(a,b) | 2 | a;b",
                "any 1 (\"db-2\", \"a, \"\"b\"\" (c)\", *) | 1 | db-2;a, \"b\" (c);*",
            })
    void shouldParseEachSyntaxThatPostgresAccepts(String setting, int needed, String names) {
        // When
        SynchronousNames read = SynchronousNames.parse(setting);

        // Then
        assertThat(read.needed()).isEqualTo(needed);
        assertThat(String.join(";", read.names())).isEqualTo(names);
    }

    @Test
    void shouldMatchAStandbyIgnoringCaseOrByTheAsterisk() {
        // When, Then
        assertThat(SynchronousNames.parse("DB2").counts("db2")).isTrue();
        assertThat(SynchronousNames.parse("DB2").counts("db3")).isFalse();
        assertThat(SynchronousNames.parse("DB2, *").counts("db3")).isTrue();
    }

    @Test
    void shouldListTheNamedStandbysThatAreAbsent() {
        // When, Then
        assertThat(SynchronousNames.parse("DB2, db3, *").namesExcept(List.of("db2")))
                .containsExactly("db3");
    }
}
