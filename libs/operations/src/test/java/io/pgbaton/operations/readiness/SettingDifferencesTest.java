package io.pgbaton.operations.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingDifferencesTest {

    private final TwoNodes nodes = new TwoNodes();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    timezone | Europe/Berlin | UTC | weak
                    timezone | Etc/UTC | UTC | same
                    datestyle | ISO, MDY | iso,mdy | same
                    datestyle | ISO, MDY | ISO, DMY | weak
                    lc_numeric | en_US.UTF-8 | en_US.utf8 | same
                    lc_numeric | en_US.UTF-8 | de_DE.UTF-8 | weak
                    statement_timeout | 0 | 30000ms | weak
                    fsync | on | off | weak
                    fsync | off | on | same
                    zero_damaged_pages | off | on | weak
                    synchronous_commit | on | local | weak
                    synchronous_commit | on | remote_apply | same
                    temp_file_limit | -1 | 1024kB | weak
                    temp_file_limit | 1024kB | -1 | same
                    ssl | on | off | weak
                    ssl | off | on | same
                    ssl_ca_file | root.crt | '' | same
                    listen_addresses | 10.0.0.1 | 10.0.0.2 | same
                    listen_addresses | localhost,10.0.0.1 | 0.0.0.0 | same
                    listen_addresses | * | 10.0.0.2 | weak
                    listen_addresses | localhost, 10.0.0.1 | 10.0.0.2 | weak
                    listen_addresses | 10.0.0.1,10.1.0.1 | 10.0.0.2 | weak
                    listen_addresses | * | localhost | unfit
                    shared_preload_libraries | pg_cron, pgaudit | pgaudit | weak
                    shared_preload_libraries | "$libdir/pg_cron.so",libpqwalreceiver | pgaudit,pg_cron | same
                    cron.database_name | orders | postgres | weak
                    pg_stat_statements.max | 5000 | 1000 | same
                    """)
    void shouldReportWhatClientsOrDurabilityDependOn(
            String name, String primary, String standby, String verdict) {
        // Given
        nodes.set(name, primary, standby);

        // Then
        assertThat(nodes.verdict()).as(nodes.text()).isEqualTo(verdict);
        nodes.allow(name.toUpperCase(Locale.ROOT));
        assertThat(nodes.verdict()).isEqualTo("same");
    }

    @Test
    void shouldBlockAStandbyWithoutTlsWhileClientsUseIt() {
        // Given
        nodes.set("ssl", "on", "off");
        nodes.primary.clients.add(
                new NodeProfile.Client("app", "orders", InetAddress.ofLiteral("10.1.0.1"), true));

        // Then
        assertThat(nodes.compare().promotionBlockers("pg2"))
                .get()
                .asString()
                .startsWith("ssl is 'off', but 'on' on the primary");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    off | (disabled) | archive_mode is 'off'
                    on | '' | archive_command is empty
                    on | /bin/true | archive_command differs
                    on | KEY=secret push --stanza=test --config=/etc/db2.conf /srv/b/%p | archive_command differs
                    always | KEY=secret push  --stanza=main --config=/etc/db2.conf /srv/b/%p |
                    """)
    void shouldCompareHowWalIsArchived(String mode, String command, @Nullable String finding) {
        // Given
        nodes.set("archive_mode", "on", mode);
        nodes.set("data_directory", "/srv/a", "/srv/b");
        nodes.set(
                "archive_command",
                "KEY=secret push --stanza=main --config=/etc/db1.conf /srv/a/%p",
                command);

        // Then
        if (finding == null) {
            assertThat(nodes.text()).isEmpty();
        } else {
            assertThat(nodes.text()).contains(finding).doesNotContain("secret");
        }
    }

    @Test
    void shouldCompareAnApplicationsOwnSettingsWithoutShowingThem() {
        // Given
        nodes.primary.custom.putAll(
                Map.of("app.key", "secret", "app.tenant", "a", "pgbaton.promised", "2_1"));
        nodes.standby.custom.put("app.key", "other");

        // Then
        assertThat(nodes.text())
                .contains("app.key has a different value", "app.tenant is set only on the primary")
                .doesNotContain("secret", "pgbaton.promised");
    }

    @ParameterizedTest
    @CsvSource({
        "30s, integer, ms, 30000ms",
        "30000, integer, ms, 30000ms",
        "0.5 min, integer, ms, 30000ms",
        "0s, integer, ms, 0",
        "-1, integer, kB, -1",
        "True, bool, '', on",
        "0, bool, '', off",
        "Read Committed, enum, '', read committed"
    })
    void shouldNormalizeEquivalentValues(
            String value, String type, String unit, String normalized) {
        assertThat(ProfileReader.normalized(value, type, unit)).isEqualTo(normalized);
    }
}
