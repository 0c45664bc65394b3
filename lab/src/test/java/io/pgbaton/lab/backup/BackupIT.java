package io.pgbaton.lab.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.drill.MarkerRows;
import io.pgbaton.lab.host.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the backup scenarios with pgBackRest. */
class BackupIT extends BackupScenarios {

    @RegisterExtension
    static final AdoptedLab LAB =
            new AdoptedLab(builder ->
                    builder.withoutPools(3)
                            .schedulers(1)
                            .alertsSoon()
                            .with(LabPlan.Extra.PGBACKREST));

    /**
     * Settings that a user's pgbackrest.conf may contain and that pgbaton must override: where a
     * restore writes, which servers a backup contacts, and what is verified and retained.
     */
    private static final String USERS =
            """
            archive-async=y
            backup-standby=y
            checksum-page=n
            db-include=postgres
            delta=y
            exclude=base/
            link-all=y
            link-map=pg_wal=%1$s/log
            repo1-retention-archive=1
            repo1-retention-full=1
            repo1-retention-full-type=time
            spool-path=%1$s/spool
            tablespace-map-all=%1$s/tablespaces
            [orders]
            pg2-host=127.0.0.12
            pg2-path=/nowhere
            """;

    @BeforeAll
    static void configureAsAUserDoes() throws IOException {
        Path file = LAB.lab().run().of("repository").resolve("pgbackrest.conf");
        Files.writeString(file, USERS.formatted(elsewhere()), StandardOpenOption.APPEND);
    }

    @Override
    Lab lab() {
        return LAB.lab();
    }

    private static Path elsewhere() {
        return LAB.lab().run().of("elsewhere");
    }

    @Test
    @Order(10)
    void shouldRetainTheConfiguredNumberOfBackupsAndWriteNowhereElse() {
        // When
        List<String> sound =
                LabAdoption.cli(lab(), "backup", "list")
                        .lines()
                        .filter(line -> line.endsWith(" intact"))
                        .toList();

        // Then
        assertThat(sound).hasSize(3);
        assertThat(elsewhere()).doesNotExist();
    }

    /**
     * The backup must ignore the second server ({@code pg2-host}) in the user's pgbackrest.conf.
     */
    @Test
    @Order(15)
    void shouldRestoreAnIncrementalBackupOfAStandbyAcrossASwitchover() {
        // Given
        Lab lab = lab();
        LabAdoption.reapply(lab, file -> file.replace("keep: 3", "keep: 3, from: standby"));
        assertThat(LabAdoption.cli(lab, "backup", "now")).contains("copying the standby ");
        String base = backups(lab).getLast();
        LabAdoption.cli(lab, "switchover");
        Health.await(lab);
        lab.primary()
                .orElseThrow()
                .asSuperuser("create table later as select i from generate_series(1, 9999) i;");

        // When
        String reported = LabAdoption.cli(lab, "backup", "now", "--incremental");

        // Then
        assertThat(reported)
                .contains("copying the standby ", " backup " + base + "_")
                .doesNotContain("primary");
        assertThat(LabAdoption.cli(lab, "backup", "list"))
                .containsPattern(base + "_\\S+ +incremental +" + base + " .* intact\\R");
        assertThat(LabAdoption.cli(lab, "drill", "now"))
                .containsPattern(base + "_\\S+ can be restored");
    }

    /** A restore must use the second repository when the backups in the first are lost. */
    @Test
    @Order(30)
    void shouldTakeABackupIntoEachRepositoryAndRestoreFromEither() throws IOException {
        // Given
        Lab lab = lab();
        Path directory = lab.run().of("repository");
        Commands.run("install", "-d", "-o", "postgres", directory.resolve("second").toString());
        for (String file : List.of("nodes.conf", "pgbackrest.conf")) {
            Files.writeString(
                    directory.resolve(file),
                    "[global]%nrepo2-path=%s/second%n".formatted(directory),
                    StandardOpenOption.APPEND);
        }

        // When
        String reported = LabAdoption.cli(lab, "backup", "now");
        LabAdoption.cli(lab, "drill", "now");
        Commands.run("sh", "-c", "rm -r " + lab.repository().files() + "/backup/orders/2*");
        MarkerRows markerRows = new MarkerRows(lab);
        markerRows.commit("fifth");
        Path link = Files.createSymbolicLink(lab.run().of("link"), markerRows.folder().getParent());
        LabAdoption.cli(lab, "restore", "--to", link.resolve("data").toString(), "--latest");

        // Then
        assertThat(reported).contains(" in repo1, ").contains(" in repo2 is in the repository");
        assertThat(markerRows.restored()).contains("first", "fifth");
    }
}
