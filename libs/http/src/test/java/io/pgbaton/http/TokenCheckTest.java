package io.pgbaton.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class TokenCheckTest {

    @Test
    void shouldAcceptTheTokenFromProgramsAndBrowsers() {
        assertThat(TokenCheck.carriesToken("Bearer sesame", "sesame")).isTrue();
        assertThat(TokenCheck.carriesToken("bearer sesame", "sesame")).isTrue();
        assertThat(TokenCheck.carriesToken(basic("anybody:sesame"), "sesame")).isTrue();
        assertThat(TokenCheck.carriesToken(basic(":ses:ame"), "ses:ame")).isTrue();
    }

    @Test
    void shouldRefuseAllElse() {
        assertThat(TokenCheck.carriesToken(null, "sesame")).isFalse();
        assertThat(TokenCheck.carriesToken("", "sesame")).isFalse();
        assertThat(TokenCheck.carriesToken("sesame", "sesame")).isFalse();
        assertThat(TokenCheck.carriesToken("Bearer ", "sesame")).isFalse();
        assertThat(TokenCheck.carriesToken("Bearer sesam", "sesame")).isFalse();
        assertThat(TokenCheck.carriesToken(basic("sesame:"), "sesame")).isFalse();
        assertThat(TokenCheck.carriesToken("Basic %%%", "sesame")).isFalse();
    }

    private static String basic(String login) {
        return "Basic "
                + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
    }
}
