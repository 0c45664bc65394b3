package io.pgbaton.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ScramSecretTest {

    /**
     * Checks only that the secret is deterministic. Every login in the lab shows that PostgreSQL
     * and PgBouncer accept it.
     */
    @Test
    void shouldBeDeterministic() {
        // Given
        String password = "5d41402abc4b2a76b9719d911017c592";

        // When
        ScramSecret one = ScramSecret.of(password, "run app", ScramSecret.DEFAULT_ITERATIONS);
        ScramSecret other = ScramSecret.of(password, "run app", ScramSecret.DEFAULT_ITERATIONS);

        // Then
        assertThat(one).isEqualTo(other);
        assertThat(one.toString())
                .matches("SCRAM-SHA-256\\$4096:[A-Za-z0-9+/]{22}==\\$[^:]{44}:[^:]{44}")
                .doesNotContain(password);
        assertThat(ScramSecret.of(password, "another run app", ScramSecret.DEFAULT_ITERATIONS))
                .isNotEqualTo(one);
    }
}
