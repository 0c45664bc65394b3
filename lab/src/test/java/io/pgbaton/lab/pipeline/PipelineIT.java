package io.pgbaton.lab.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.Secrets;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the scripts in {@code pipelines}, in a simulated user repository whose staging environment
 * is the lab.
 */
class PipelineIT {

    @RegisterExtension static final SharedLab ADOPTED = new SharedLab();

    @TempDir Path repository;

    private final Lab lab = ADOPTED.lab();

    /**
     * Creates the repository, with the locally built command where {@code get-command} would unpack
     * it.
     */
    @BeforeEach
    void aRepository() throws IOException {
        Commands.run("cp", "-r", lab.checkout().resolve("pipelines").toString(), "" + repository);
        Path directory = Files.createDirectories(repository.resolve(".pgbaton/pgbaton-command"));
        String words =
                lab.command().words().stream()
                        .map(word -> "'" + word + "'")
                        .collect(Collectors.joining(" "));
        Files.writeString(directory.resolve("pgbaton"), "#!/bin/sh\nexec " + words + " \"$@\"\n");
        Commands.run("chmod", "+x", directory.resolve("pgbaton").toString());
    }

    @Test
    void shouldApplyAChangeAndMeasureASwitchover() throws IOException {
        // Given
        String before = ADOPTED.topology().primary();
        inGit("2m", file -> file.replace("blockAfter: 0s", "blockAfter: 7s"));

        try {
            // When
            String checked = run("check");
            String applied = run("apply");
            run("wait");
            String measured = run("measure");
            String well = run("wait");

            // Then
            String after = ADOPTED.topology().primary();
            assertThat(checked).contains("cluster orders reads");
            assertThat(applied).contains("cluster orders stored", "blockAfter");
            assertThat(after).isNotEqualTo(before);
            assertThat(measured).contains(after + " is primary in epoch", "gap");
            assertThat(well).contains(after + " is the primary");
        } finally {
            LabAdoption.reapply(lab, UnaryOperator.identity());
        }
    }

    @Test
    void shouldStopIfTheClusterIsUnhealthy() throws IOException {
        // Given
        inGit("1s", UnaryOperator.identity());
        LabAdoption.cli(lab, "hold", "--reason", "new disks");

        try {
            // When, then
            assertThatThrownBy(() -> run("wait"))
                    .isInstanceOf(LabFailure.class)
                    .hasMessageContaining("automatic failovers are on hold: new disks");
        } finally {
            LabAdoption.cli(lab, "release");
        }
    }

    /**
     * Writes the repository's cluster file and settings. MAX_GAP is generous enough for any
     * machine.
     */
    private void inGit(String patience, UnaryOperator<String> change) throws IOException {
        String file = Files.readString(LabClusterFile.write(lab, "0s"));
        Files.writeString(repository.resolve("staging.yaml"), change.apply(file));
        Files.writeString(
                repository.resolve("pipelines/staging.env"),
                """
                CLUSTER_FILE=staging.yaml
                PGBATON_ETCD=%s
                PGBATON_THROUGH=host=%s port=6432 dbname=orders user=%s
                PATIENCE=%s
                MAX_GAP=1m
                MAX_FAILED=0
                """
                        .formatted(
                                lab.etcdEndpoints(),
                                lab.pgbouncer().address(),
                                Role.APP.user(),
                                patience));
    }

    /**
     * Runs a script with a higher CPU priority than the lab's JVMs, like {@link LabAdoption#cli}.
     */
    private String run(String script) {
        return Commands.run(
                "nice",
                "-n",
                "-10",
                "env",
                "--chdir=" + repository,
                "PGPASSWORD=" + new Secrets(lab.run()).password(Role.APP),
                "pipelines/" + script,
                "staging");
    }
}
