package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.LocalTopology;
import io.pgbaton.cluster.domain.StartOverride;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.operations.rejoin.StartWithoutEtcd.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdOutageTest {

    @TempDir private Path dir;
    private final TestHost host = new TestHost();
    private final List<String> reported = new ArrayList<>();

    @Test
    void shouldStartAStandbyWhileEtcdIsUnreachable() throws IOException {
        // Given
        DataDirectory directory = standbyAt("127.0.0.1");
        host.store.away(true);

        // When
        int exit = host.prepare("pg2", directory.data(), null);

        // Then
        assertThat(exit).isZero();
        assertThat(host.messages())
                .startsWith("pg2 starts without etcd (etcd is unreachable): it is a standby\n");
    }

    @Test
    void shouldKeepANodeStoppedOnceItHasSeenARestore() throws IOException {
        // Given
        DataDirectory directory = standbyAt("127.0.0.1");

        // When
        EtcdOutage.requireEtcd(directory, "a restore is in progress");

        // Then
        assertThat(mayStart(directory, Duration.ZERO)).isFalse();
        assertThat(reported.getLast()).contains("because a restore is in progress");
    }

    @Test
    void shouldNotApplyAnOverrideToARestoreThatBeginsLater() throws IOException {
        // Given
        DataDirectory directory = standbyAt("192.0.2.1");
        allowStart(directory);

        // When
        EtcdOutage.requireEtcd(directory, "a restore is in progress");

        // Then
        assertThat(mayStart(directory, Duration.ZERO)).isFalse();
    }

    @Test
    void shouldGiveUpOnANodeThatNeverAnswersTheQuery() throws IOException {
        // Given
        new ScriptedPrograms(dir).define("psql", "exec tail -f /dev/null");

        // When
        Optional<String> answer =
                new PostgresTools(dir).select("SELECT 1", "", Duration.ofMillis(1));

        // Then
        assertThat(answer).isEmpty();
    }

    @Test
    void shouldStartAtANewAddressOnlyWithinAnHourOfAnOverride() throws IOException {
        // Given
        DataDirectory directory = standbyAt("192.0.2.1");
        assertThat(mayStart(directory, Duration.ZERO)).isFalse();

        // When
        Result result = allowStart(directory);

        // Then
        assertThat(result).isEqualTo(Result.UNPROVEN);
        assertThat(mayStart(directory, Duration.ofMinutes(59))).isTrue();
        assertThat(reported.getLast()).endsWith("as ann has allowed: it's \"Zoë's\" \\ rack");
        assertThat(mayStart(directory, Duration.ofMinutes(60))).isFalse();
    }

    @Test
    void shouldApplyNoOverrideToDataThatMustNotStart() throws IOException {
        // Given
        DataDirectory directory = standbyAt("192.0.2.1");
        allowStart(directory);

        // When
        Files.delete(directory.data().resolve("standby.signal"));

        // Then
        assertThat(mayStart(directory, Duration.ZERO)).isFalse();
        assertThatThrownBy(() -> allowStart(directory))
                .hasMessageContaining("pg2 must not start without etcd");
    }

    @Test
    void shouldKeepTheOverrideForTheAuditLogThroughARejoin() {
        // Given
        AutoConf own = AutoConf.parse("pgbaton.start_override = 'own'");

        // When
        AutoConf rejoined = own.standbyOf(AutoConf.parse("pgbaton.start_override = 'other'"));

        // Then
        assertThat(rejoined.get(StartOverride.SETTING)).isEqualTo("own");
    }

    @Test
    void shouldForbidAStartWithoutData() {
        // Given
        DataDirectory missing = new DataDirectory(dir.resolve("data"));

        // When, Then
        assertThat(new EtcdOutage("pg2", missing, new PostgresTools(null)).decide().result())
                .isEqualTo(Result.FORBIDDEN);
    }

    @Test
    void shouldKeepTheFirstReasonToWaitForEtcd() throws IOException {
        // Given
        DataDirectory directory = standbyAt("127.0.0.1");

        // When
        EtcdOutage.requireEtcd(directory, "first");
        EtcdOutage.requireEtcd(directory, "second");

        // Then
        assertThat(DataFiles.readAutoConf(directory.data()).text())
                .contains("first")
                .doesNotContain("second");
    }

    @ParameterizedTest
    @CsvSource({
        "1|127.0.0.3 5432||7||t|3, ALLOWED",
        "1|127.0.0.3 5432||7|00000004|t|4, FORBIDDEN",
        "1|127.0.0.3 5432||7, UNPROVEN"
    })
    void shouldStartAPrimaryOnlyIfItsStandbyConfirmsTheEpoch(String response, Result result)
            throws IOException {
        // Given
        DataDirectory directory = primaryWithOneStandby();
        Path bin = dir.resolve("bin");
        new ScriptedPrograms(bin).define("psql", "echo '" + response + "'");

        // When, Then
        assertThat(new EtcdOutage("pg2", directory, new PostgresTools(bin)).decide().result())
                .isEqualTo(result);
    }

    @Test
    void shouldNotChangeTheSettingsOfARunningServer() throws IOException {
        // Given
        DataDirectory directory = standbyAt("127.0.0.1");
        String before = DataFiles.readAutoConf(directory.data()).text();
        Process server = new ProcessBuilder("cat").directory(directory.data().toFile()).start();
        try {
            Files.writeString(directory.data().resolve("postmaster.pid"), server.pid() + "\n");

            // When, Then
            assertThatThrownBy(() -> EtcdOutage.requireEtcd(directory, "a restore is in progress"))
                    .hasMessageContaining("a server is running");
            assertThatThrownBy(() -> allowStart(directory))
                    .hasMessageContaining("a server is running");
            assertThat(DataFiles.readAutoConf(directory.data()).text()).isEqualTo(before);
        } finally {
            server.destroy();
        }
    }

    @Test
    void shouldRefuseAnOverrideForWhatIsNotADataDirectory() throws IOException {
        // Given
        Files.createFile(dir.resolve("notes.txt"));

        // When, Then
        assertThatThrownBy(() -> allowStart(new DataDirectory(dir)))
                .hasMessageContaining("it is not a data directory");
    }

    private static Result allowStart(DataDirectory directory) {
        return new StartPermission("pg2", directory.data(), null)
                .grant("ann", "it's \"Zoë's\" \\ rack", Samples.NOW)
                .result();
    }

    private boolean mayStart(DataDirectory directory, Duration later) {
        return new EtcdOutage("pg2", directory, new PostgresTools(null))
                .mayStart("no etcd", Samples.NOW.plus(later), reported::add);
    }

    private DataDirectory primaryWithOneStandby() throws IOException {
        DataDirectory directory = standbyAt("127.0.0.1");
        Path data = directory.data();
        Files.delete(data.resolve("standby.signal"));
        Files.createDirectories(data.resolve("pg_replslot/pgbaton_3_pg3"));
        AutoConf conf = DataFiles.readAutoConf(data);
        conf.set("synchronous_standby_names", "ANY 1 (\"pg3\")");
        Map<String, LocalTopology.Address> nodes =
                Map.of(
                        "pg2", new LocalTopology.Address("127.0.0.1 5432", ""),
                        "pg3", new LocalTopology.Address("127.0.0.3 5432", ""));
        conf.setJson(
                LocalTopology.SETTING, new LocalTopology(new Epoch(3), "pg2", "7", nodes, null));
        DataFiles.replaceAutoConf(data, conf);
        return directory;
    }

    private DataDirectory standbyAt(String address) throws IOException {
        Path data = Files.createDirectory(dir.resolve("data"));
        Files.writeString(data.resolve("PG_VERSION"), "17\n");
        Files.createFile(data.resolve("standby.signal"));
        AutoConf conf = new AutoConf();
        conf.set("pgbaton.promised", "3_9");
        conf.set("primary_slot_name", "pgbaton_3_pg2");
        conf.set("synchronous_standby_names", "ANY 1 (\"pgbaton_none\")");
        conf.setJson(
                LocalTopology.SETTING,
                new LocalTopology(
                        new Epoch(3),
                        "pg1",
                        "7",
                        Map.of("pg2", new LocalTopology.Address(address + " 5432", "")),
                        null));
        Files.write(data.resolve(DataFiles.AUTO_CONF), conf.content());
        return new DataDirectory(data);
    }
}
