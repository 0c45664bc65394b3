package io.pgbaton.backup.tool;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.spec.UpgradeClusterFile;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DeclaredBackupTest {

    private static final String WITHOUT = ClusterFiles.text(2, "pg%d", "pg%d", "");

    private static final String BACKUP =
            "  backup: { engine: pgbackrest, repository: /etc/pgbackrest/pgbackrest.conf }\n";

    /** A later pgbaton version may have stored a file with a new backup engine. */
    @Test
    void shouldIgnoreBackupsOfAnUnknownEngine() {
        // Given
        String yaml = WITHOUT + BACKUP.replace("pgbackrest,", "moonbase,");

        // When
        ClusterSpec spec = ClusterSpecReader.readStored(yaml);

        // Then
        assertThat(spec.backup()).isNull();
        assertThat(spec.nodes()).hasSize(2);
    }

    /** The old version's backups are still needed for recovery targets before the upgrade. */
    @Test
    void shouldFindTheOldVersionsBackupsAfterAMajorUpgrade() {
        // Given
        MemoryStore store = new MemoryStore();
        MajorUpgrade upgrade =
                MajorUpgrade.request(
                                "1",
                                "ada",
                                Instant.EPOCH,
                                17,
                                18,
                                new UpgradeClusterFile(17, 18).file(WITHOUT + BACKUP),
                                "pg2-18",
                                "pg1")
                        .withState(MajorUpgrade.State.ASKED, null);
        store.commit(
                null, List.of(Change.put(Key.majorUpgrade("orders"), Optional.empty(), upgrade)));
        assertThat(DeclaredBackup.beforeLastUpgrade(store, "orders")).isEmpty();

        // When
        store.commit(
                null,
                List.of(
                        Change.put(
                                Key.majorUpgrade("orders"),
                                store.get(Key.majorUpgrade("orders")),
                                upgrade.withSidesSwitched(WITHOUT + BACKUP, Lsn.ZERO, "moved"))));

        // Then
        assertThat(DeclaredBackup.beforeLastUpgrade(store, "orders"))
                .map(left -> left.backup().stanza())
                .contains("orders");
    }
}
