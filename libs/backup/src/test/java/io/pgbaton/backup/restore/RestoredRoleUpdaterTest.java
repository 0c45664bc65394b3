package io.pgbaton.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.access.ScramSecret;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestoredRoleUpdaterTest {

    private static final ScramSecret RESTORED = ScramSecret.of("old", "salt", 7);

    @Test
    void shouldKeepTheSaltOfAnUnchangedPassword() {
        assertThat(secret(announced("old"), "old")).isEqualTo(RESTORED.text());
        assertThat(secret(null, "old")).isEqualTo(RESTORED.text());
    }

    @Test
    void shouldPreferTheCoordinatorsPasswordToTheLocalOne() {
        assertThat(secret(announced("new"), "old")).isEqualTo(announced("new"));
        assertThat(secret(announced("new"), null)).isEqualTo(announced("new"));
    }

    @Test
    void shouldSetAChangedPasswordWithTheRestoredIterationCount() {
        ScramSecret changed = new ScramSecret(Objects.requireNonNull(secret(null, "new")));

        assertThat(changed.matches("new")).isTrue();
        assertThat(changed.iterations()).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "md5a3556571e93b0d20722ba62be61e8c2d"})
    void shouldSetThePasswordOfARoleWithoutAScramSecret(String restored) {
        assertThat(
                        RestoredRoleUpdater.currentSecret(
                                new ScramSecret(restored), null, Optional.of("new")))
                .startsWith("SCRAM-SHA-256$4096:");
    }

    @Test
    void shouldLeaveAnUnknownPasswordUnchanged() {
        assertThat(secret(null, null)).isNull();
    }

    private static String announced(String password) {
        return ScramSecret.of(password, "other", ScramSecret.DEFAULT_ITERATIONS).text();
    }

    private static @Nullable String secret(@Nullable String announced, @Nullable String local) {
        return RestoredRoleUpdater.currentSecret(RESTORED, announced, Optional.ofNullable(local));
    }
}
