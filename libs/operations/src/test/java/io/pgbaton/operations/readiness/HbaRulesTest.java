package io.pgbaton.operations.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.operations.readiness.HbaRules.Access;
import io.pgbaton.operations.readiness.HbaRules.Rule;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verifies that pg_hba.conf is evaluated as PostgreSQL does (hba.c, check_hba). */
class HbaRulesTest {

    @ParameterizedTest
    @CsvSource({
        // type, database, user, address, netmask, method, expected access
        "host, replication, repl, 10.0.0.0, 255.255.255.0, scram-sha-256, YES",
        "host, replication, all, all, , scram-sha-256, YES",
        "host, replication, repl, 10.0.1.0, 255.255.255.0, scram-sha-256, NO",
        "host, replication, other, all, , scram-sha-256, NO",
        "host, all, all, all, , scram-sha-256, NO",
        "host, replication, all, all, , reject, NO",
        "local, replication, all, , , peer, NO",
        "hostssl, replication, repl, all, , scram-sha-256, NO",
        "hostnossl, replication, repl, all, , scram-sha-256, YES",
        "host, replication, repl, ::, ::, scram-sha-256, NO",
        // Only the server can resolve these addresses.
        "host, replication, repl, .example.org, , scram-sha-256, UNKNOWN",
        "host, replication, repl, samenet, , scram-sha-256, UNKNOWN",
        "host, replication, repl, samenet, , reject, NO",
    })
    void shouldDetermineWhetherAStandbyMayConnect(
            String type,
            String database,
            String user,
            String address,
            String netmask,
            String method,
            Access lets) {
        // Given
        Rule rule =
                new Rule(
                        type,
                        Set.of(database),
                        Set.of(user),
                        address,
                        netmask,
                        method,
                        Set.of(),
                        "");

        // When
        Access let = follow(new HbaRules(List.of(rule), false), "prefer");

        // Then
        assertThat(let).isEqualTo(lets);
    }

    @ParameterizedTest
    @CsvSource({"postgres, YES", "all, YES", "replication, NO", "orders, NO"})
    void shouldDetermineWhetherARoleMayConnectToADatabase(String databases, Access lets) {
        // Given
        Rule rule =
                new Rule(
                        "host",
                        Set.of(databases),
                        Set.of("repl"),
                        "all",
                        null,
                        "trust",
                        Set.of(),
                        "");

        // When
        Access let =
                new HbaRules(List.of(rule), false)
                        .databaseAccess(
                                "postgres", "repl", InetAddress.ofLiteral("10.0.0.2"), "prefer");

        // Then
        assertThat(let).isEqualTo(lets);
    }

    @ParameterizedTest
    @CsvSource({"prefer, YES", "require, YES", "verify-full, YES", "disable, NO"})
    void shouldEvaluateTheSslModeThatTheRoleUses(String mode, Access lets) {
        // Given
        Rule encrypted =
                new Rule(
                        "hostssl",
                        Set.of("replication"),
                        Set.of("all"),
                        "all",
                        null,
                        "",
                        Set.of(),
                        "");

        // When
        Access let = follow(new HbaRules(List.of(encrypted), true), mode);

        // Then
        assertThat(let).isEqualTo(lets);
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.2, NO", "10.0.0.7, YES"})
    void shouldUseTheFirstMatchingLine(String rejected, Access lets) {
        // Given
        Rule not = rule(rejected, "reject");
        Rule all =
                new Rule(
                        "host",
                        Set.of("replication"),
                        Set.of("all"),
                        "all",
                        null,
                        "trust",
                        Set.of(),
                        "");

        // When
        Access let = follow(new HbaRules(List.of(not, all), false), "prefer");

        // Then
        assertThat(let).isEqualTo(lets);
    }

    @ParameterizedTest
    @CsvSource({
        "local, SOCKET",
        "host, PLAIN TLS GSS",
        "hostssl, TLS",
        "hostnossl, PLAIN GSS",
        "hostgssenc, GSS",
        "hostnogssenc, PLAIN TLS",
        "unknown, ''"
    })
    void shouldMatchTheConnectionsOfEachTypeOfLine(String type, String transports) {
        // Given
        Rule rule = Profile.hba(type + " all all all trust").rules().getFirst();

        // When
        List<String> matched =
                Stream.of(HbaRules.Transport.values())
                        .filter(rule::covers)
                        .map(Enum::name)
                        .toList();

        // Then
        assertThat(String.join(" ", matched)).isEqualTo(transports);
    }

    @ParameterizedTest
    @CsvSource({
        "host all app all reject; host all all all md5, true",
        "host all app 10.0.0.0/8 reject; host all all all md5, false",
        "hostssl all app all reject; host all all all md5, false",
        "hostssl all app all reject; hostssl all all all md5, true",
        "local all all peer; host other app all md5, true"
    })
    void shouldDetermineWhetherARoleIsRefusedFromEveryAddress(String lines, boolean refused) {
        assertThat(Profile.hba(lines).refusesEverywhere("orders", "app")).isEqualTo(refused);
    }

    private static Rule rule(String address, String method) {
        return new Rule(
                "host",
                Set.of("replication"),
                Set.of("all"),
                address,
                "255.255.255.255",
                method,
                Set.of(),
                "");
    }

    private static Access follow(HbaRules rules, String mode) {
        return rules.replicationAccess("repl", InetAddress.ofLiteral("10.0.0.2"), mode);
    }
}
