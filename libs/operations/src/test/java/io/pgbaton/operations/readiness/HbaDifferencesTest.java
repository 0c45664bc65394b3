package io.pgbaton.operations.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the comparison of pg_hba.conf files, with the roles app, m, orders and r (the replication
 * role), and the databases orders and postgres.
 */
class HbaDifferencesTest {

    private final TwoNodes nodes = new TwoNodes();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    # Clients would be locked out.
                    host all m all md5; host orders app 10.1.0.0/16 md5 | host all m all md5 | unfit
                    host all all 10.0.0.0/8 md5 | host all app all reject; host all all 10.0.0.0/8 md5 | unfit
                    host all app all md5; host all all all reject | host all all all reject; host all app all md5 | unfit
                    host all app 10.1.0.0/16 md5 | host all app 10.2.0.0/16 md5 | unfit
                    host all app all md5 | host postgres app all md5 | unfit
                    host sameuser all all md5; host all m all md5 | host all m all md5 | unfit
                    host all app web.example.org md5; host all all 127.0.0.1/32 md5 | host all all 127.0.0.1/32 md5 | unfit
                    # Some clients might be, or they would be checked differently.
                    host all app 10.0.0.0/8 md5 | host all app 10.0.0.0/9 md5 | weak
                    host all app all md5 | host all app 10.3.0.7/32 reject; host all app all md5 | weak
                    host all app all md5 | host all app all scram-sha-256 | weak
                    host all app all md5 | host all app all trust | weak
                    host all app all ldap ldapserver=a | host all app all ldap ldapserver=b | weak
                    local all app peer; host all m all md5 | host all m all md5 | weak
                    host all app all reject; host all all all md5 | host all all all md5 | weak
                    host replication r 10.9.9.9/32 md5; host all m all md5 | host all m all md5 | weak
                    # Only the server can resolve names.
                    host all app 10.1.0.0/16 md5 | host all app samenet md5 | unknown
                    host all app web.example.org md5 | host all app 10.0.0.0/8 md5 | unknown
                    # The same effect, or a difference that is normal.
                    host all app all md5; host all m all md5 | host all m&app all md5 | same
                    host all app 10.0.0.0/8 md5 | host all app 10.0.0.0/9 md5; host all app 10.128.0.0/9 md5 | same
                    host all app 10.1.0.0/16 md5 | host all all all md5 | same
                    host all app all scram-sha-256 | host all app all md5 | same
                    host all app all md5; host all dropped all md5; host gone all all md5 | host all app all md5 | same
                    host all m 10.0.0.2/32 md5 | host all m 10.0.0.1/32 md5 | same
                    host all m 10.0.0.1/32 md5 | host all m 10.0.0.2/32 md5 | same
                    host replication r 10.0.0.0/24 md5 | host replication r 10.0.0.1/32 md5 | same
                    host all app samenet md5 | host all app samenet md5; host all m all md5 | same
                    """)
    void shouldCompareTheFilesByTheirEffect(String primary, String standby, String verdict) {
        // Given
        nodes.primary.admits(primary);
        nodes.standby.admits(standby);

        // Then
        assertThat(nodes.verdict()).as(nodes.text()).isEqualTo(verdict);
    }

    @Test
    void shouldNameTheRoleTheDatabaseAndTheLine() {
        // Given
        nodes.primary.admits(
                "host all m all md5; host orders app 10.1.0.0/16 ldap ldapbindpasswd=secret");
        nodes.standby.admits("host all m all md5");

        // Then
        assertThat(nodes.text())
                .startsWith("pg2: its pg_hba.conf would refuse role app in database orders")
                .contains(
                        "pg_hba.conf line 2: host 10.1.0.0 255.255.0.0 ldap",
                        "add pg_hba.conf:app to spec.allowedDifferences")
                .doesNotContain("secret");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"host all app 10.0.0.0/9 md5", "hostssl all app 10.0.0.0/8 md5"})
    void shouldBlockTheStandbyIfAConnectedClientWouldBeRefused(String narrower) {
        // Given
        nodes.set("ssl", "on", "on");
        nodes.primary.admits("host all app 10.0.0.0/8 md5");
        nodes.standby.admits(narrower);
        assertThat(nodes.verdict()).isEqualTo("weak");

        // When
        nodes.primary.clients.add(
                new NodeProfile.Client(
                        "app", "orders", InetAddress.ofLiteral("10.200.0.1"), false));

        // Then
        assertThat(nodes.verdict()).isEqualTo("unfit");
    }

    @ParameterizedTest
    @CsvSource({
        "pg_hba.conf, same",
        "pg_hba.conf:app, same",
        "pg_hba.conf:app@pg2, same",
        "pg_hba.conf@pg1, same",
        "pg_hba.conf@pg3, unfit",
        "pg_hba.conf:m, unfit"
    })
    void shouldNotReportADeclaredDifference(String declared, String verdict) {
        // Given
        nodes.primary.admits("host all m&app all md5");
        nodes.standby.admits("host all m all md5");
        nodes.allow(declared);

        // Then
        assertThat(nodes.verdict()).isEqualTo(verdict);
    }

    @Test
    void shouldCompareTheIdentMapsThatAreInUse() {
        // Given
        nodes.primary.admits("hostssl all app all cert map=web");
        nodes.standby.admits("hostssl all app all cert map=web");
        nodes.primary.identMaps.putAll(
                Map.of("web", Set.of("a app", "b app"), "unused", Set.of("c app")));
        nodes.standby.identMaps.put("web", Set.of("a app"));

        // Then
        assertThat(nodes.verdict()).isEqualTo("unfit");
        assertThat(nodes.text()).contains("map web (b app)").doesNotContain("unused");
    }

    @Test
    void shouldReportFilesThatMayNotBeReadAsUnknown() {
        // Given
        nodes.standby.readable = false;

        // Then
        assertThat(nodes.verdict()).isEqualTo("unknown");
    }
}
