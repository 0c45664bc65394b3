package io.pgbaton.lab.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.MarkerRows;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.ArchiveRepository;
import io.pgbaton.lab.server.OtherMajor;
import io.pgbaton.lab.server.PostgresPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests backups during a major upgrade and a switchback, with one of the new servers on a different
 * host.
 */
@Tag("long-major-upgrade")
class UpgradeBackupIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @RegisterExtension
    static final AdoptedLab LAB =
            new AdoptedLab(builder ->
                    builder.nodes(3)
                            .etcd(1)
                            .coordinators(1)
                            .configurators(1)
                            .schedulers(1)
                            .with(LabPlan.Extra.PGBACKREST));

    @BeforeAll
    static void installTheNextVersion() {
        assumeTrue(PostgresPrograms.isInstalled(18), "this machine has no PostgreSQL 18");
        LAB.lab().nodes().forEach(node -> new OtherMajor(node).configure());
    }

    @Test
    void shouldHaveBackupsOfWhicheverSideIsActive() {
        // Given
        LabAdoption.reapply(LAB.lab(), UpgradeBackupIT::onTwoHosts);
        String old = LAB.topology().primary();
        cli("backup", "now");
        LAB.lab().node(old).asSuperuser(cli("major-upgrade", "grants"));
        try (LoadClient load = LAB.load()) {
            // When
            cli("major-upgrade", "start", "--to", "18", "--file", withTheThirdHost().toString());

            // Then
            Await.until("WAL of the new side", TIMEOUT, () -> !segments("orders-18").isEmpty());

            // When
            Instant before = Instant.now();
            LAB.awaitWrites(load);
            cli("major-upgrade", "switchover");

            // Then
            Await.until(
                    "a backup by itself", TIMEOUT, () -> cli("backup", "list").contains(" full "));
            String last = segments("orders").last();
            LAB.awaitWrites(load);
            Await.until(
                    "WAL of the old side",
                    TIMEOUT,
                    () -> {
                        LAB.lab().node(old).asSuperuser("select pg_switch_wal()");
                        return segments("orders").last().compareTo(last) > 0;
                    });
            assertThat(cli("restore", "--to", copy(), "--time", before.toString()))
                    .contains("a copy of orders was restored to");

            // When
            cli("major-upgrade", "switchback");
            LAB.awaitWrites(load);
        }

        // Then
        assertThat(cli("backup", "now", "--incremental"))
                .contains("in the repository")
                .doesNotContain("a full backup");
        assertThat(LAB.etcd().get(Key.alert(LabClusterFile.CLUSTER, "archive-behind", "orders")))
                .isEmpty();
    }

    private static String onTwoHosts(String file) {
        return file.lines()
                .filter(line -> !line.contains("name: pg3"))
                .collect(Collectors.joining("\n"));
    }

    /**
     * Edits the proposed cluster file to use the third host, as an operator would if the first host
     * lacked disk space.
     */
    private static Path withTheThirdHost() {
        String file =
                cli("major-upgrade", "file", "--to", "18")
                        .replace("pg1-18", "pg3-18")
                        .replace(address("pg1"), address("pg3"));
        Path written = LAB.lab().run().folder().resolve("cluster-18.yaml");
        RunFolder.writeAtomically(written, file);
        return written;
    }

    private static String address(String node) {
        return LAB.lab().node(node).address();
    }

    private static String copy() {
        return new MarkerRows(LAB.lab()).folder().toString();
    }

    private static String cli(String... command) {
        String output = LabAdoption.cli(LAB.lab(), command);
        System.out.println(Instant.now() + " " + String.join(" ", command) + "\n" + output);
        return output;
    }

    private static SortedSet<String> segments(String stanza) {
        Path archive = new ArchiveRepository(LAB.lab().run()).files().resolve("archive/" + stanza);
        if (!Files.isDirectory(archive)) {
            return new TreeSet<>();
        }
        // pgBackRest may rename files during the scan.
        return Commands.run("find", archive.toString(), "-ignore_readdir_race", "-printf", "%f\n")
                .lines()
                .filter(name -> name.matches("[0-9A-F]{24}-.*"))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
