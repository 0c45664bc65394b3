package io.pgbaton.lab.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the installers, the lab and the manual agree with share/postgresql.conf. The operator
 * derives its files from k8s/base.
 */
class RequiredSettingsTest {

    private static final String LIST = "share/postgresql.conf";
    private static final String ADJUSTABLE = "# Adjust the following values";
    private static final Pattern SETTING = Pattern.compile("(?m)^([a-z_]+) = (.+)$");
    private static final String[] HARMFUL = {"tcp_user_timeout", "wal_sender_timeout"};

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ansible/roles/postgres/templates/pgbaton.conf.j2",
                "k8s/base/postgresql.conf"
            })
    void shouldBeAppliedByEachInstaller(String file) throws IOException {
        // When
        // A pod adds the commit guard when it starts, if its image has the module.
        Map<String, String> installed =
                settings(read(file).replace("libpqwalreceiver", "pgbaton_commit_guard"));

        // Then
        assertThat(installed).containsAllEntriesOf(fixed()).doesNotContainKeys(HARMFUL);
        assertThat(installed.keySet()).containsAll(settings(read(LIST)).keySet());
    }

    @Test
    void shouldBeAppliedToPatroniUnlessOnlyPgbatonsFailoverNeedsThem() throws IOException {
        // Given
        String file = read("ansible/roles/patroni/templates/patroni.yml.j2");
        String shared = file.substring(file.indexOf("parameters:"), file.indexOf("initdb:"));
        Map<String, String> installed =
                settings(shared.replace("\"", "").replaceAll("(?m)^ +(\\w+): ", "$1 = "));

        // Then
        assertThat(settings(read(LIST)).keySet())
                .filteredOn(name -> !installed.containsKey(name))
                .containsExactlyInAnyOrder("wal_receiver_timeout", "reserved_connections");
        assertThat(fixed())
                .allSatisfy((name, value) ->
                        assertThat(installed.getOrDefault(name, value))
                                .isIn(value, value.replace("'", "")));
    }

    @Test
    void shouldBeUsedByTheLab() throws IOException {
        assertThat(
                        settings(
                                PostgresSettings.configuration(
                                        "pg1", "127.0.0.11", Path.of("/sockets"))))
                .containsAllEntriesOf(fixed())
                .doesNotContainKeys(HARMFUL);
    }

    @Test
    void shouldBeExactlyThoseOfTheManual() throws IOException {
        // Given
        String page = read("docs/install/servers.md");
        String table = page.substring(page.indexOf("| setting | why |")).split("\n\n", 2)[0];
        String firstColumn = table.replaceAll("(?m)^\\| ([^|]*).*", "$1");

        // Then
        assertThat(
                        Pattern.compile("`([a-z]+_[a-z_]+)")
                                .matcher(firstColumn)
                                .results()
                                .map(name -> name.group(1)))
                .containsExactlyInAnyOrderElementsOf(settings(read(LIST)).keySet());
        fixed().forEach((name, value) ->
                assertThat(firstColumn).contains("`" + name + " = " + value + "`"));
    }

    @Test
    void shouldGivePgBouncerTheSameSettingsOnKubernetesAsOnServers() throws IOException {
        // Given: 120 s is PgBouncer's default
        Map<String, String> recommended =
                settings(PgBouncerServer.recommended().replace("query_wait_timeout = 120", ""));

        // Then
        assertThat(settings(read("k8s/base/pgbouncer.ini")))
                .containsAllEntriesOf(recommended)
                .doesNotContainKeys(HARMFUL);
    }

    /** Returns the settings whose value is the same in every installation. */
    private static Map<String, String> fixed() throws IOException {
        String list = read(LIST);
        return settings(list.substring(0, list.indexOf(ADJUSTABLE)));
    }

    private static Map<String, String> settings(String text) {
        return SETTING.matcher(text)
                .results()
                .collect(Collectors.toMap(line -> line.group(1), line -> line.group(2)));
    }

    private static String read(String file) throws IOException {
        return Files.readString(Path.of("..", file));
    }
}
