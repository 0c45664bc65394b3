package io.pgbaton.operator.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.operator.resource.NotAccepted;
import io.pgbaton.operator.resource.Resources;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HbaRulesTest {

    private static final String BASE =
            "hostssl all pgbaton all scram-sha-256\nhostssl all app all scram-sha-256\n";

    @Test
    void shouldPlaceTheRulesBetweenThoseOfPgbatonAndTheDefault() {
        // When
        String file =
                HbaRules.file(
                        BASE,
                        Resources.orders(
                                        "roles: [{ name: all }, { name: readers, login: false }], pgHba: [\" host\\ta,b  +readers fd00::/8 reject\\r\\n\"]")
                                .getSpec(),
                        false);

        // Then
        assertThat(file.lines())
                .containsExactly(
                        "hostssl all pgbaton all scram-sha-256",
                        "host all,replication postgres,pgbaton,pgbaton_monitor,pgbaton_repl all reject",
                        "host postgres all all reject",
                        "host a,b +readers fd00::/8 reject",
                        "hostssl all \"app\" all scram-sha-256",
                        "hostssl all \"all\" all scram-sha-256");
    }

    @Test
    void shouldAdmitOnlySuperusersAndTheExporterToTheDatabasePostgres() {
        assertThat(
                        HbaRules.file(
                                        BASE,
                                        Resources.orders(
                                                        "metrics: true, roles: [{ name: dba, superuser: true }]")
                                                .getSpec(),
                                        false)
                                .lines())
                .endsWith(
                        "hostssl postgres pgbaton_exporter 127.0.0.1/32 scram-sha-256",
                        "host all pgbaton_exporter all reject",
                        "host postgres \"app\",\"pgbaton_exporter\" all reject",
                        "hostssl all \"app\" all scram-sha-256",
                        "hostssl all \"dba\" all scram-sha-256");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "local all all peer",
                "include /etc/passwd",
                "host all all all trust",
                "host all all all ldap ldapserver=example",
                "host all @file all reject",
                "host all /( all reject",
                "host a, all all reject",
                "host all all example.com reject",
                "host all all 10.0.0.1 reject",
                "host all all 10.0.0.256/8 reject",
                "host all all 10.0.0.09/8 reject",
                "host all all 10.0.0.0/33 reject",
                "host all all ::1::/8 reject",
                "host all all all\\nreject"
            })
    void shouldRefuseARuleThatIsInvalidOrNamesAFileOrHost(String rule) {
        assertThatThrownBy(() ->
                        HbaRules.file(
                                BASE,
                                Resources.orders("pgHba: [\"" + rule + "\"]").getSpec(),
                                false))
                .isInstanceOf(NotAccepted.class)
                .hasMessageStartingWith("spec.pgHba: ");
    }
}
