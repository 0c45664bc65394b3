package io.pgbaton.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.vertx.http.runtime.filters.Filters;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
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

    @Test
    void shouldRefuseToServeOtherHostsWithoutATokenUnlessTheUserAsks() {
        assertThatThrownBy(() -> start("0.0.0.0", false))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("0.0.0.0", "pgbaton.http.token-file");
        assertThatNoException().isThrownBy(() -> start("127.0.0.1", false));
        assertThatNoException().isThrownBy(() -> start("0.0.0.0", true));
    }

    private static void start(String listenAddress, boolean anonymous) {
        new TokenCheck().register(new Filters(), new WithoutToken(anonymous), listenAddress);
    }

    private record WithoutToken(boolean anonymous) implements HttpConfig {
        @Override
        public Optional<Path> tokenFile() {
            return Optional.empty();
        }

        @Override
        public Tls tls() {
            throw new UnsupportedOperationException();
        }
    }

    private static String basic(String login) {
        return "Basic "
                + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
    }
}
