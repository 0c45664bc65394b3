package io.pgbaton.operator.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AuthorityTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Subject NODES =
            new Subject("orders.nodes", List.of("etcd-client", "orders-0.shop.svc"));

    private final Authority authority = Authority.of(Map.of(), NOW);
    private final Map<String, String> files = authority.issue(NODES, Map.of(), NOW);

    @Test
    void shouldKeepACertificateUntilThreeMonthsBeforeItExpires() {
        Authority restored = Authority.of(authority.files(), days(700));
        assertThat(restored.issue(NODES, files, days(700))).isEqualTo(files);
        assertThat(certificate(restored.issue(NODES, files, days(720))).getNotAfter().toInstant())
                .isEqualTo(days(1520));
    }

    @Test
    void shouldReplaceACertificateThatDoesNotFit() {
        Map<String, String> damaged = new HashMap<>(files);
        damaged.put(Authority.CERTIFICATE, "damaged");
        assertThat(authority.issue(NODES, damaged, NOW)).isNotEqualTo(damaged);
        assertThat(authority.issue(new Subject("orders.nodes", List.of("other")), files, NOW))
                .isNotEqualTo(files);
        assertThat(authority.issue(new Subject("other", NODES.hosts()), files, NOW))
                .isNotEqualTo(files);
        assertThat(Authority.of(Map.of(), NOW).issue(NODES, files, NOW)).isNotEqualTo(files);
    }

    @Test
    void shouldKeepItsKeyWhenItRenewsItself() {
        // When
        X509Certificate renewed = certificate(Authority.of(authority.files(), days(3000)).files());

        // Then
        assertThat(renewed.getNotAfter().toInstant()).isEqualTo(days(6650));
        assertThatCode(() -> certificate(files).verify(renewed.getPublicKey()))
                .doesNotThrowAnyException();
    }

    @Test
    void shouldNotReplaceADamagedAuthority() {
        assertThatThrownBy(
                        () ->
                                Authority.of(
                                        Map.of(Authority.CERTIFICATE, authority.certificatePem()),
                                        NOW))
                .hasMessageContaining("tls.key");
    }

    private static X509Certificate certificate(Map<String, String> files) {
        return Pem.certificate(files.getOrDefault(Authority.CERTIFICATE, ""));
    }

    private static Instant days(int days) {
        return NOW.plus(Duration.ofDays(days));
    }
}
