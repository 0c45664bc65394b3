package io.pgbaton.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.operations.adoption.AdoptionPlan;
import io.pgbaton.operations.apply.NodeSurvey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApplyCommandTest {

    @TempDir Path directory;

    private final CommandConsole console = new CommandConsole();

    @Test
    void shouldStoreANewClusterAndWaitForItsAdoption() throws IOException {
        // Given
        String file = file(Samples.YAML);
        console.whileWaiting = () -> console.store.put(Key.topology("orders"), Samples.topology());

        // When
        int exit = console.run("apply", "-f", file, "--author", "ann");

        // Then
        assertThat(exit).isZero();
        assertThat(console.store.get(Key.spec("orders")).orElseThrow().value())
                .isEqualTo(new StoredSpec(Samples.YAML, "ann", CommandConsole.NOW));
        assertThat(console.out())
                .isEqualTo(
                        """
                        cluster orders stored; waiting for its adoption
                        cluster orders adopted: epoch 2, primary pg2, ANY 1 ("pg3")
                        """);
    }

    @Test
    void shouldReportWhyTheAdoptionIsRefusedAndIgnoreAnOlderRefusal() throws IOException {
        // Given
        console.store.put(Key.refusal("orders"), refusal("long ago"));
        console.whileWaiting =
                () -> console.store.put(Key.refusal("orders"), refusal("no node takes writes"));

        // When
        int exit = console.run("apply", "-f", file(Samples.YAML));

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .isEqualTo(
                        """
                        pgbaton: the adoption of orders was refused (ADOPTION), and nothing was changed on its nodes: no node takes writes
                          pg1: is a standby
                          The adoption is retried automatically; to check it, run: pgbaton status -c orders
                        """);
    }

    @Test
    void shouldTimeOutAndReportWhichServiceIsMissing() throws IOException {
        // When
        int exit = console.run("apply", "-f", file(Samples.YAML), "--wait", "2s");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .isEqualTo(
                        "pgbaton: cluster orders is stored, but was neither adopted nor refused within 2"
                                + " s; no failover-coordinator manages this cluster; start one\n");
    }

    @Test
    void shouldRefuseAnInvalidFileWithAllProblemsAndKeepTheStoredSpec() throws IOException {
        // Given
        StoredSpec before = new StoredSpec(Samples.YAML, "ann", CommandConsole.NOW);
        console.store.put(Key.spec("orders"), before);
        String file = file(Samples.YAML.replace("pg2", "pg1").replace("admin:", "admn:"));

        // When
        int exit = console.run("apply", "-f", file);

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .contains(file + ":8: spec.nodes[1].name: pg1 is used twice (also line 7)")
                .contains(file + ":17: spec.pools[0].admn: unknown key; did you mean admin?");
        assertThat(console.store.get(Key.spec("orders")).orElseThrow().value()).isEqualTo(before);
    }

    @Test
    void shouldLeaveWhatOthersHaveSetWhenAToolAppliesItsFileAgain() throws IOException {
        // Given
        known();
        String tools = file(Samples.YAML);
        console.run("apply", "-f", tools, "--tool", "ansible");
        String theirs = Samples.YAML + "  failover: { mode: manual }\n";
        console.store.put(Key.spec("orders"), new StoredSpec(theirs, "ann", CommandConsole.NOW));

        // When
        int exit = console.run("apply", "-f", tools, "--tool", "ansible");

        // Then
        assertThat(exit).isZero();
        assertThat(console.out()).endsWith("cluster orders unchanged\n");
        assertThat(console.store.get(Key.spec("orders")).orElseThrow().value().yaml())
                .isEqualTo(theirs);
    }

    @Test
    void shouldShowTheDifferenceToAKnownClusterAndStoreNothingOnADryRun() throws IOException {
        // Given
        known();
        String changed =
                Samples.YAML
                                .replace("region: eu-south", "region: eu-south, priority: 50")
                                .replace("region: eu-west", "region: eu-east")
                        + "  failover: { silence: 5s }\n  restart: { command: [reboot, \"{host}\"] }\n";

        // When
        int exit = console.run("apply", "-f", file(changed), "--dry-run");

        // Then
        assertThat(exit).isZero();
        assertThat(console.out())
                .isEqualTo(
                        """
                        cluster orders would be changed
                          ~ failover.silence: 3s -> 5s
                          ~ nodes.pg1.region: eu-west -> eu-east
                          ~ nodes.pg3.priority: 100 -> 50
                          + restart.command: ["reboot","{host}"]
                          + restart.timeout: 30s
                        """);
        assertThat(console.store.get(Key.spec("orders")).orElseThrow().value().yaml())
                .isEqualTo(Samples.YAML);
    }

    /** The file of a Patroni cluster lists no nodes. */
    @Test
    void shouldAcceptAnotherFileForAPatroniCluster() throws IOException {
        // Given
        String yaml =
                """
                apiVersion: pgbaton.io/v1
                kind: Cluster
                metadata: { name: orders }
                spec:
                  engine: patroni
                  credentials: { monitor: { user: pgbaton_monitor, passwordFile: /run/monitor } }
                """;
        known();
        console.store.put(Key.spec("orders"), new StoredSpec(yaml, "ann", CommandConsole.NOW));

        // When
        int exit = console.run("apply", "-f", file(yaml + "  failover: { silence: 5s }\n"));

        // Then
        assertThat(console.err()).doesNotContain("is left as it is");
        assertThat(exit).isZero();
        assertThat(console.out()).startsWith("cluster orders stored");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--dry-run"})
    void shouldRefuseToRemoveThePrimary(String option) throws IOException {
        // Given
        known();

        // When
        int exit = console.run(args(without("pg2"), option));

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .isEqualTo(
                        """
                        pgbaton: cluster orders is left as it is, because the file removes nodes that are still needed:
                          pg2 is the primary in epoch 2; it can be removed only after a switchover or failover
                        """);
        assertThat(console.store.get(Key.spec("orders")).orElseThrow().value().yaml())
                .isEqualTo(Samples.YAML);
    }

    @Test
    void shouldRefuseToRemoveAVoterThatCommitsNeed() throws IOException {
        // Given
        known();

        // When
        int exit = console.run(args(without("pg3"), ""));

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .contains(
                        "without pg3 the quorum rule ANY 1 (\"pg3\") of epoch 2 would have 0 voters left, but"
                                + " commits need 1");
    }

    @Test
    void shouldRefuseToRemoveAVoterOfARuleThatIsUnsealed() throws IOException {
        // Given
        known();
        console.store.put(
                Key.epoch("orders", new Epoch(3)),
                new EpochRecord(
                        new Epoch(3),
                        EpochRecord.Outcome.ABANDONED,
                        Samples.rule(3, "pg3", 1, "pg1"),
                        null,
                        List.of()));

        // When
        int exit = console.run(args(without("pg1"), ""));

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .contains(
                        "without pg1 the quorum rule ANY 1 (\"pg1\") of epoch 3 would have 0 voters left, but"
                                + " commits and a failover need 1");
    }

    /**
     * The pending rule also counts, and has enough voters left. The decider then drops the removed
     * node from it.
     */
    @Test
    void shouldRemoveAVoterIfEnoughOthersAreLeft() throws IOException {
        // Given
        known();
        console.store.put(
                Key.topology("orders"),
                Samples.topology().withPending(Samples.rule(2, "pg2", 1, "pg1", "pg3")));

        // When
        int exit = console.run(args(without("pg1"), ""));

        // Then
        assertThat(exit).isZero();
        assertThat(console.store.get(Key.spec("orders")).orElseThrow().value().yaml())
                .doesNotContain("name: pg1");
    }

    /** The journal of epoch 2 is still open, so the latest sealed epoch is 1. */
    @ParameterizedTest
    @CsvSource({
        "pg1, pg1 is the primary in epoch 1",
        "pg2, pg2 is the candidate of a recovery to epoch 2 that is still in progress"
    })
    void shouldRefuseToRemoveANodeThatARecoveryNeeds(String removed, String reason)
            throws IOException {
        // Given
        known();
        console.store
                .put(Key.topology("orders"), Samples.adopted())
                .put(Key.recovery("orders"), Samples.journal(RecoveryPhase.PROMOTING));

        // When
        int exit = console.run(args(without(removed), ""));

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err()).contains(reason);
    }

    /**
     * If the old topology were read together with the new journal, neither would block the removal
     * of pg2.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldRefuseToRemoveANodeThatBecomesPrimaryBetweenTwoReads(int reads) throws IOException {
        // Given
        known();
        Samples.sealedAfterReads(console.store, reads);

        // When
        int exit = console.run(args(without("pg2"), ""));

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err()).contains("cluster orders is left as it is");
    }

    @Test
    void shouldRemoveANodeThatNothingDependsOn() throws IOException {
        // Given
        known();
        console.store.put(Key.recovery("orders"), Samples.journal(RecoveryPhase.DONE));

        // When
        int exit = console.run(args(without("pg1"), ""));

        // Then
        assertThat(exit).isZero();
        assertThat(console.out()).contains("cluster orders stored").contains("- nodes.pg1.host");
    }

    private static String without(String node) {
        return Samples.YAML.replaceAll(" *- \\{ name: " + node + ",.*\\n", "");
    }

    private String[] args(String yaml, String option) throws IOException {
        return option.isEmpty()
                ? new String[] {"apply", "-f", file(yaml)}
                : new String[] {"apply", "-f", file(yaml), option};
    }

    @Test
    void shouldShowThePlanOfANewClusterOnADryRun() throws IOException {
        // Given
        console.adoption =
                (spec, lost) ->
                        new AdoptionPlan.Feasible(
                                Samples.rule(1, "pg1", 1, "pg2"),
                                1,
                                List.of("pg1: promise epoch 1"),
                                List.of("no failover slots"));

        // When
        int exit = console.run("apply", "-f", file(Samples.YAML), "--dry-run");

        // Then
        assertThat(exit).isZero();
        assertThat(console.out())
                .isEqualTo(
                        """
                        cluster orders would be adopted, without a restart, by these changes:
                          pg1: promise epoch 1
                        warning: no failover slots
                        """);
        assertThat(console.store.get(Key.spec("orders"))).isEmpty();
    }

    @Test
    void shouldReportWhichPasswordFileADryRunNeeds() throws IOException {
        // Given
        console.adoption =
                new NodeSurvey((address, login, timeout) -> {
                    throw new AssertionError("asked " + address);
                });
        Path password = directory.resolve("control");
        String yaml = Samples.YAML.replace("/run/secrets/control", password.toString());

        // When
        int exit = console.run("apply", "-f", file(yaml), "--dry-run");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .isEqualTo(
                        "pgbaton: spec.credentials.control.passwordFile: "
                                + password
                                + ": does not exist; put the password in this file, with mode 0600 (--dry-run"
                                + " reads it on this host)\n");
    }

    @Test
    void shouldReportAMissingFile() {
        // When
        int exit = console.run("apply", "-f", directory.resolve("none.yaml").toString());

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .isEqualTo(
                        "pgbaton: "
                                + directory.resolve("none.yaml")
                                + " does not exist; specify the cluster file with -f\n");
    }

    private void known() {
        console.store
                .put(Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", CommandConsole.NOW))
                .put(Key.topology("orders"), Samples.topology())
                .put(
                        Key.decider("orders"),
                        new Member("fc-1", "127.0.0.61:8082", CommandConsole.NOW));
    }

    private static Refusal refusal(String reason) {
        return new Refusal(
                Epoch.NONE, "ADOPTION", reason, Map.of("pg1", "is a standby"), CommandConsole.NOW);
    }

    private String file(String yaml) throws IOException {
        return Files.writeString(directory.resolve("cluster.yaml"), yaml).toString();
    }
}
