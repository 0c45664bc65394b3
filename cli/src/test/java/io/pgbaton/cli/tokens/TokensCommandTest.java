package io.pgbaton.cli.tokens;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.operations.access.ApiTokens;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TokensCommandTest {

    private final CommandConsole console = new CommandConsole();
    private final ApiTokens tokens = new ApiTokens(console.store);

    @Test
    void shouldPrintASecretThatWorksUntilItExpiresOrIsRevoked() {
        // When
        console.run("tokens", "add", "ci", "--role", "operator", "-c", "orders", "--for", "1d");

        // Then
        String secret = console.out().strip();
        assertThat(tokens.verify(secret, CommandConsole.NOW).orElseThrow().clusters())
                .containsExactly("orders");
        assertThat(tokens.verify(secret, CommandConsole.NOW.plus(Duration.ofDays(1)))).isEmpty();
        assertThat(console.store.list("/pgbaton/").entries())
                .noneMatch(entry -> entry.json().contains(secret));
        assertThat(console.run("tokens", "revoke", "ci", "--reason", "leaked")).isZero();
        assertThat(tokens.verify(secret, CommandConsole.NOW)).isEmpty();
        assertThat(console.run("audit", "--global")).isZero();
        assertThat(console.out())
                .containsPattern("token-add .* name=ci role=operator")
                .containsPattern("token-revoke .* leaked");
    }

    @Test
    void shouldListTokensWithoutHashesAndRefuseATakenName() {
        // Given
        console.run("tokens", "add", "ci", "--role", "viewer", "--all-clusters");

        // When, Then
        assertThat(console.run("tokens", "add", "ci", "--role", "admin", "--all-clusters"))
                .isEqualTo(1);
        assertThat(console.run("tokens", "--json")).isZero();
        assertThat(console.out()).contains("\"viewer\"").doesNotContain("admin", "sha256");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ci --role admin",
                "ci --role admin --all-clusters -c orders",
                "ci --role root --all-clusters",
                "a/b --role admin --all-clusters",
                "ci --role admin --clusters *",
                "ci --role admin --all-clusters --for 0s",
                "ci --role admin --all-clusters --gateway 127.0.0.1:1"
            })
    void shouldRejectInvalidOptions(String options) {
        assertThat(console.run(("tokens add " + options).split(" "))).isEqualTo(2);
        assertThat(console.store.applied()).isZero();
    }
}
