package io.pgbaton.cli.report;

import static io.pgbaton.cli.CommandConsole.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.Event;
import io.pgbaton.events.OperationRecorded;
import io.pgbaton.operations.status.MonitorReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportCommandTest {

    /** A part of every secret in these tests. */
    private static final String SECRET = "4711hunter";

    private static final String MONITOR = "127.0.0.51:8081";

    private static final Map<String, String> PARAMETERS =
            Map.of("work_mem", "16MB", "archive_command", "send " + SECRET, "app.pin", "47110815");

    private static final String YAML =
            Samples.YAML.replace(
                            "passFile: /etc/pgbaton/pgpass",
                            "passFile: /p, options: { options: -c app.x=4711hunter }")
                    + """
                      # The IPMI password is 4711hunter.
                      fence: { command: [ipmitool, -P, 4711hunter, -H, "{host}"] }
                      restart: { command: [curl, "https://4711hunter.example/{node}"] }
                      parameters: { work_mem: 16MB, archive_command: send 4711hunter, app.pin: 47110815 }
                    """;

    private final CommandConsole console = new CommandConsole();

    @TempDir Path directory;

    @BeforeEach
    void declareAClusterWithSecrets() {
        String drift = "archive_command is 'old " + SECRET + "'";
        console.store
                .put(Key.spec("orders"), new StoredSpec(YAML, "ann", NOW))
                .put(Key.topology("orders"), Samples.topology())
                .put(Key.monitor("a", "hm-a"), new Member("hm-a", MONITOR, NOW))
                .put(
                        Key.parameters("orders"),
                        new ParameterReport(
                                new TreeMap<>(PARAMETERS),
                                List.of(
                                        new ParameterReport.Node(
                                                "pg2",
                                                List.of(),
                                                new TreeMap<>(Map.of("archive_command", drift)),
                                                null))));
        Samples.epochs()
                .forEach(epoch -> console.store.put(Key.epoch("orders", epoch.epoch()), epoch));
        console.monitors.put(
                MONITOR,
                new MonitorReport(
                        List.of(Samples.answered("a", "pg2", Samples.primary())), List.of(), null));
        raise(AlertKind.PARAMETER_DRIFT, drift);
        raise(AlertKind.RESTART_NEEDED, "restart.command exited with status 6: no host " + SECRET);
        raise(
                AlertKind.BACKUP_FAILED,
                "cannot reach https://ann:%1$s@s3 with password='a %1$s'".formatted(SECRET));
        publish(
                new OperationRecorded(
                        "orders",
                        "1",
                        "apply",
                        "ann",
                        "etcd",
                        null,
                        "+ fence.command: " + SECRET,
                        "succeeded",
                        null,
                        NOW));
    }

    @Test
    void shouldWriteEveryPartToAPrivateFile() throws IOException {
        // Given
        Path file = directory.resolve("report.json");

        // When
        int exit = console.run("report", file.toString());

        // Then
        assertThat(exit).as(console.err()).isZero();
        assertThat(Files.getPosixFilePermissions(file))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        JsonNode bundle = Json.read(Files.readString(file), JsonNode.class);
        assertThat(bundle.path("missing")).isEmpty();
        assertThat(bundle.at("/versions/pgbaton").asText()).matches("\\d+\\.\\d+\\.\\d+.*");
        assertThat(bundle.at("/versions/orders~1pg2").asText()).startsWith("PostgreSQL 17.");
        assertThat(bundle.at("/clusters/0/status/topology/primary").asText()).isEqualTo("pg2");
        assertThat(bundle.at("/clusters/0/history")).hasSameSizeAs(Samples.epochs());
        assertThat(bundle.at("/clusters/0/settings/failover/silence").asText()).isEqualTo("3s");
        assertThat(bundle.at("/clusters/0/settings/parameters/work_mem").asText())
                .isEqualTo("16MB");
        assertThat(bundle.at("/clusters/0/settings/fence/command/0").asText())
                .isEqualTo("ipmitool");
        assertThat(bundle.path("events")).hasSize(4);
    }

    @Test
    void shouldContainNoSecretOfTheCurrentOrAnEarlierClusterFile() throws IOException {
        // Given: the audit log records both the removed and the added secrets
        Path next =
                Files.writeString(
                        directory.resolve("cluster.yaml"),
                        YAML.replace("-P, 4711hunter", "-P, new4711hunter"));
        assertThat(console.run("apply", "-f", next.toString())).as(console.err()).isZero();
        Path file = directory.resolve("report.json");

        // When
        console.run("report", file.toString());

        // Then
        assertThat(Files.readString(file))
                .contains("\"apply\"", "parameter-drift", "exited with status 6", "app.pin")
                .doesNotContain(SECRET, "47110815");
    }

    @Test
    void shouldReportWhatTheMonitorsAndKafkaKnowWhileEtcdIsDown() {
        // Given
        console.store.away(true);

        // When
        int exit = console.run("report", "--monitors", MONITOR, "-");

        // Then
        assertThat(exit).isZero();
        assertThat(console.err()).contains("etcd is unavailable");
        assertThat(console.out()).doesNotContain(SECRET);
        JsonNode bundle = Json.read(console.out(), JsonNode.class);
        assertThat(bundle.path("missing")).hasSize(1);
        assertThat(bundle.at("/clusters/0/status/nodes/0/node").asText()).isEqualTo("pg2");
        assertThat(bundle.path("events")).hasSize(4);
    }

    @Test
    void shouldNotQuoteAClusterFileThatItCannotParse() {
        // Given
        console.store.put(
                Key.spec("orders"),
                new StoredSpec(YAML + "  failover: { silence: " + SECRET + " }\n", "ann", NOW));

        // When
        console.run("report", "-");

        // Then
        assertThat(console.out()).contains("cannot parse its cluster file").doesNotContain(SECRET);
    }

    @Test
    void shouldKeepAnExistingFile() throws IOException {
        // Given
        Path file = Files.writeString(directory.resolve("report.json"), "earlier");

        // When
        int exit = console.run("report", file.toString());

        // Then
        assertThat(exit).isOne();
        assertThat(console.err()).contains("already exists");
        assertThat(file).hasContent("earlier");
    }

    private void raise(AlertKind kind, String text) {
        console.store.put(
                Key.alert("orders", kind.label(), "orders"),
                new FiringAlert(
                        "orders", kind.label(), Severity.WARNING, text, kind.runbook(), NOW));
        publish(
                new AlertOpened(
                        "orders", "orders", kind.label(), "warning", text, kind.runbook(), NOW));
    }

    private void publish(Event event) {
        console.events.add(Envelope.of("/pgbaton/test", NOW, event));
    }
}
