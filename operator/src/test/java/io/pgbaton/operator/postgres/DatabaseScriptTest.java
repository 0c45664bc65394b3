package io.pgbaton.operator.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.operator.resource.NotAccepted;
import io.pgbaton.operator.resource.Resources;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseScriptTest {

    @Test
    void shouldChangeWithThePasswordButNotContainIt() {
        assertThat(script("", "first-password"))
                .isEqualTo(script("", "first-password"))
                .isNotEqualTo(script("", "other"))
                .contains("SCRAM-SHA-256$")
                .doesNotContain("first-password");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
roles: [{ name: postgres }]                                 | is reserved
roles: [{ name: pgbaton_repl }]                             | is reserved
roles: [{ name: a, memberOf: [postgres] }]                  | cannot be a member
roles: [{ name: a, memberOf: [pgbaton] }]                   | cannot be a member
roles: [{ name: a, memberOf: [pg_execute_server_program] }] | cannot be a member
roles: [{ name: a" superuser }]                             | not a valid name
                    roles: [{ name: app, superuser: true }]                     | cannot be a superuser
                    postgres: 16, roles: [{ name: a, memberOf: [pg_maintain] }] | needs PostgreSQL 17
databases: [{ name: a, owner: missing }]                    | is not declared
databases: [{ name: a, extensions: [b"; drop] }]            | not a valid name
""")
    void shouldRefuseReservedUndeclaredAndUnsafeNames(String fields, String problem) {
        assertThatThrownBy(() -> script(fields, "secret"))
                .isInstanceOf(NotAccepted.class)
                .hasMessageContaining(problem);
    }

    @Test
    void shouldChangeOnlyTheAttributesThatAreSet() {
        assertThat(
                        script(
                                "roles: [{ name: a, superuser: true, createdb: true, replication: false }]",
                                "secret"))
                .contains(
                        "alter role \"app\" nosuperuser login",
                        "alter role \"a\" superuser createdb noreplication nologin");
    }

    @Test
    void shouldRefuseAPooledMemberOfASuperuser() {
        assertThatThrownBy(() ->
                        script(
                                "roles: [{ name: a, superuser: true }, { name: app, memberOf: [a] }]",
                                "secret"))
                .hasMessageContaining("could become that superuser");
    }

    @Test
    void shouldRefuseACycleOfMemberships() {
        assertThatThrownBy(() ->
                        script(
                                "roles: [{ name: a, memberOf: [b] }, { name: b, memberOf: [a] }]",
                                "secret"))
                .hasMessageContaining("a would be a member of itself");
    }

    private static String script(String fields, String password) {
        return DatabaseScript.of(
                Resources.orders(fields).getSpec(), Map.of("app", password), "salt", false);
    }
}
