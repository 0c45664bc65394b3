package io.pgbaton.operations.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterFiles;
import java.net.InetAddress;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the check of application logins. The pool connects from 10.5.0.1, and m is the monitor
 * role.
 */
class PoolClientAccessTest {

    private static final PoolClient APP =
            new PoolClient("rw", "orders", "app", InetAddress.ofLiteral("10.5.0.1"), false);

    private final Profile primary = new Profile(1);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    host all all 10.0.0.0/8 md5 | false
                    host all app all reject; host all all 10.0.0.0/8 md5 | true
                    host all m 10.0.0.0/8 md5 | true
                    host all m 10.0.0.0/8 md5; host all app 10.6.0.0/16 md5 | true
                    host all m 10.0.0.0/8 md5; hostssl all app 10.0.0.0/8 md5 | true
                    host all m 10.0.0.0/8 md5; host all app samenet md5 | false
                    # The primary sees the pool at another address.
                    host all m&app 192.168.0.1/32 md5 | false
                    host all m 192.168.0.1/32 md5 | true
                    """)
    void shouldEvaluateTheFileForThePoolsAddress(String lines, boolean refused) {
        // Given
        primary.admits(lines);

        // Then
        assertThat(defect("", false).isPresent()).isEqualTo(refused);
    }

    @Test
    void shouldRaiseNoAlertIfTheRolesSessionsComeFromATranslatedAddress() {
        // Given
        primary.admits("host all m all md5; host all app 192.168.0.1/32 md5");
        primary.clients.add(
                new NodeProfile.Client(
                        "app", "orders", InetAddress.ofLiteral("192.168.0.1"), false));

        // Then
        assertThat(defect("", false)).isEmpty();
    }

    @Test
    void shouldReportAnExpiredPasswordUnlessThatIsDeclared() {
        assertThat(defect("", true))
                .get()
                .satisfies(defect -> {
                    assertThat(defect.weight()).isEqualTo(ReadinessFinding.Weight.URGENT);
                    assertThat(defect.text())
                            .startsWith(
                                    "refuses new logins of role app to database orders through pool rw")
                            .contains("expired");
                });
        assertThat(defect("  allowedDifferences: ['login:app']\n", true)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "host all all all cert, false",
        "local all all md5; host all all all cert, false",
        "host all other all md5; host all all all cert, false",
        "host other all all md5; host all all all cert, false",
        "host orders app all md5; host all all all cert, true"
    })
    void shouldReportAnExpiredPasswordOnlyIfTheLoginMayNeedIt(String lines, boolean reported) {
        // Given
        primary.admits(lines);

        // Then
        assertThat(defect("", true).isPresent()).isEqualTo(reported);
    }

    @Test
    void shouldReportOnlyAnExpiredPasswordIfTheFileIsUnreadable() {
        // Given
        primary.admits("host all all all reject");
        primary.readable = false;

        // Then
        assertThat(defect("", false)).isEmpty();
        assertThat(defect("", true)).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"m, orders, 192.168.0.1", "app, postgres, 192.168.0.1", "app, orders, 192.168.0.2"})
    void shouldNotTakeAnUnrelatedOrRefusedSessionForATranslatedAddress(
            String role, String database, String address) {
        // Given
        primary.admits("host all m all md5; host all app 192.168.0.1/32 md5");
        primary.clients.add(
                new NodeProfile.Client(role, database, InetAddress.ofLiteral(address), false));

        // Then
        assertThat(defect("", false)).isPresent();
    }

    private Optional<ReadinessFinding> defect(String file, boolean expired) {
        return new PoolClientAccess(ClusterFiles.orders("pg%d", "10.0.0.%d", file), primary.build())
                .defect("pg1", APP, null, expired);
    }
}
