package io.pgbaton.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class TokenCheckTest {

    @Test
    void shouldAcceptTheTokenFromProgramsAndBrowsers() {
        assertThat(TokenCheck.shows("Bearer sesame", "sesame")).isTrue();
        assertThat(TokenCheck.shows("bearer sesame", "sesame")).isTrue();
        assertThat(TokenCheck.shows(basic("anybody:sesame"), "sesame")).isTrue();
        assertThat(TokenCheck.shows(basic(":ses:ame"), "ses:ame")).isTrue();
    }

    @Test
    void shouldRefuseAllElse() {
        assertThat(TokenCheck.shows(null, "sesame")).isFalse();
        assertThat(TokenCheck.shows("", "sesame")).isFalse();
        assertThat(TokenCheck.shows("sesame", "sesame")).isFalse();
        assertThat(TokenCheck.shows("Bearer ", "sesame")).isFalse();
        assertThat(TokenCheck.shows("Bearer sesam", "sesame")).isFalse();
        assertThat(TokenCheck.shows(basic("sesame:"), "sesame")).isFalse();
        assertThat(TokenCheck.shows("Basic %%%", "sesame")).isFalse();
    }

    private static String basic(String login) {
        return "Basic "
                + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
    }
}
