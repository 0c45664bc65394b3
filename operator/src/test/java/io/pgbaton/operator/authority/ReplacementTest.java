package io.pgbaton.operator.authority;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.operator.pki.Authority;
import io.pgbaton.operator.status.Finding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReplacementTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Authority TRUST =
            Authority.replacing(Authority.of(Map.of(), NOW).trusted(), NOW);
    private static final Authority ISSUE = TRUST.atNextStep();
    private static final Authority DISTRUST = ISSUE.atNextStep();

    private final List<String> behind = new ArrayList<>();
    private boolean etcdRestarted = true;
    private final Replacement replacement =
            new Replacement(
                    new Replacement.Users() {
                        @Override
                        public List<String> behind(Authority authority) {
                            return behind;
                        }

                        @Override
                        public boolean restartEtcd(Authority authority) {
                            return etcdRestarted;
                        }
                    },
                    "the command");

    @Test
    void shouldIssueNoCertificateUntilEverythingTrustsTheNewAuthority() {
        behind.add("Secret shop/orders-postgres-tls");
        assertThat(waitsFor(TRUST, true, 0)).contains("orders-postgres-tls");
        behind.clear();
        assertThat(waitsFor(TRUST, true, 600)).contains("to load their Secrets");
        etcdRestarted = false;
        assertThat(waitsFor(TRUST, true, 900)).contains("etcd's members");
        etcdRestarted = true;
        assertThat(waitsFor(TRUST, false, 900)).endsWith("run: the command");
        assertThat(waitsFor(TRUST, true, 900)).isEmpty();
    }

    @Test
    void shouldTrustThePreviousAuthorityUntilTwoMinutesAfterItsLastCertificateIsReplaced() {
        assertThat(waitsFor(TRUST, true, 0)).isNotEmpty();
        assertThat(waitsFor(ISSUE, false, 600)).isNotEmpty();
        behind.add("Secret shop/orders-postgres-tls");
        assertThat(waitsFor(ISSUE, false, 720)).isNotEmpty();
        behind.clear();
        assertThat(waitsFor(ISSUE, false, 730)).isNotEmpty();
        assertThat(waitsFor(ISSUE, false, 849)).isNotEmpty();
        assertThat(waitsFor(ISSUE, false, 850)).isEmpty();
    }

    @Test
    void shouldEndOnlyWhenEtcdNoLongerTrustsThePreviousAuthority() {
        etcdRestarted = false;
        assertThat(waitsFor(DISTRUST, false, 0)).contains("etcd's members");
        etcdRestarted = true;
        assertThat(waitsFor(DISTRUST, false, 1)).isEmpty();
    }

    private String waitsFor(Authority authority, boolean switching, int second) {
        return replacement
                .waitsFor(authority, switching, NOW.plusSeconds(second))
                .map(Finding::message)
                .orElse("");
    }
}
