package io.pgbaton.operator.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.operator.resource.NotAccepted;
import io.pgbaton.operator.resource.Resources;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PoolRulesTest {

    private static final String ROLES =
            "roles: [{ name: dba, superuser: true }, { name: staff, login: false, memberOf: [pg_monitor] }, { name: ann, memberOf: [staff] }]";

    @Test
    void shouldNameOnlyTheRolesThatThePoolsKnow() {
        assertThat(lines(""))
                .containsExactly(
                        "hostssl pgbouncer pgbaton_pool all scram-sha-256",
                        "host pgbouncer all all reject",
                        "hostssl all pgbaton_monitor all scram-sha-256",
                        "hostssl all \"app\" all scram-sha-256",
                        "hostssl all \"ann\" all scram-sha-256");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    host all all 10.1.2.3/9 reject         | host all "app" 10.0.0.0/9 reject; host all "ann" 10.0.0.0/9 reject
                    hostssl a,sameuser ann fd00::1/8 md5   | hostssl "a",sameuser "ann" fd00:0:0:0:0:0:0:0/8 scram-sha-256
                    host all +staff all reject             | host all "ann" all reject
                    host all +pg_read_all_stats all reject | host all "ann" all reject
                    host samerole app all reject           | host "app" "app" all reject
                    host all app samehost reject           | host all "app" 127.0.0.1/32 reject; host all "app" ::1/128 reject
                    """)
    void shouldTranslateARuleForEachRoleThatItMatches(String rule, String translated) {
        // When
        List<String> added =
                lines('"' + rule + '"').stream().filter(line -> !lines("").contains(line)).toList();

        // Then
        assertThat(String.join("; ", added)).isEqualTo(translated);
    }

    @Test
    void shouldRefuseSamenetUnlessItAppliesOnlyToDirectConnections() {
        assertThatThrownBy(() -> lines("host all ann samenet reject"))
                .isInstanceOf(NotAccepted.class)
                .hasMessageContaining("write a range");
        assertThat(lines("host all dba samenet reject")).isEqualTo(lines(""));
    }

    private static List<String> lines(String rules) {
        return PoolRules.file(Resources.orders(ROLES + ", pgHba: [" + rules + "]").getSpec())
                .lines()
                .toList();
    }
}
