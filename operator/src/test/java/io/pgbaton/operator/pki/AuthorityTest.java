package io.pgbaton.operator.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AuthorityTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Subject NODES =
            new Subject("orders.nodes", List.of("etcd-client", "orders-0.shop.svc"));

    private final Authority authority = Authority.of(Map.of(), NOW);
    private final Map<String, String> files = authority.issue(NODES, Map.of(), NOW);

    @Test
    void shouldKeepACertificateUntilFourMonthsBeforeItExpires() {
        Authority restored = Authority.of(authority.files(), days(700));
        assertThat(restored.issue(NODES, files, days(670))).isEqualTo(files);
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
                        () -> Authority.of(Map.of(Authority.CERTIFICATE, authority.trusted()), NOW))
                .hasMessageContaining("tls.key");
    }

    @Test
    void shouldReplaceItselfSoThatTheFilesOfEachStepTrustThoseOfTheNext() {
        // Given
        Authority successor = Authority.replacing(authority.trusted(), NOW);
        Map<String, String> before = files;

        for (Authority.Step step : Authority.Step.values()) {
            // When
            assertThat(successor.step()).isEqualTo(step);
            assertThat(successor.hasReached(before)).isEqualTo(step == Authority.Step.DONE);
            Map<String, String> after = successor.issue(NODES, before, NOW);

            // Then
            assertThat(trusts(before, after)).isTrue();
            assertThat(trusts(after, before)).isTrue();
            assertThat(successor.hasReached(after)).isTrue();
            assertThat(successor.issue(NODES, after, NOW)).isEqualTo(after);
            before = after;
            successor = Authority.of(successor.atNextStep().files(), NOW);
        }
        assertThat(trusts(before, files)).isFalse();
    }

    @Test
    void shouldKeepNoCertificateIfThePreviousAuthorityIsUnknown() {
        Map<String, String> after = Authority.replacing("", NOW).issue(NODES, files, NOW);
        assertThat(trusts(after, after)).isTrue();
        assertThat(trusts(files, after)).isFalse();
    }

    private static boolean trusts(Map<String, String> client, Map<String, String> server) {
        return Stream.of(client.getOrDefault(Authority.CA, "").split("(?=-----BEGIN)", -1))
                .map(Pem::certificate)
                .anyMatch(trusted ->
                        catchThrowable(() -> certificate(server).verify(trusted.getPublicKey()))
                                == null);
    }

    private static X509Certificate certificate(Map<String, String> files) {
        return Pem.certificate(files.getOrDefault(Authority.CERTIFICATE, ""));
    }

    private static Instant days(int days) {
        return NOW.plus(Duration.ofDays(days));
    }
}
