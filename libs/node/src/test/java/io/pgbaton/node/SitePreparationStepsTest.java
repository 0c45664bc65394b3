package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.SiteText;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.operations.rejoin.Preparation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SitePreparationStepsTest {
    /** While pg1 queries the other site's node, pg2 is promoted. */
    @Test
    void I8_shouldNotStartAPrimaryBasedOnEtcdStateReadBeforeQueryingOtherNodes(
            @TempDir Path directory) throws IOException {
        // Given
        Path asked = directory.resolve("asked");
        Files.writeString(
                directory.resolve("psql"), "#!/bin/sh\ntouch " + asked + "\necho '1.5|1_7'\n");
        Files.setPosixFilePermissions(
                directory.resolve("psql"), PosixFilePermissions.fromString("rwx------"));
        Path wal = Files.createDirectories(directory.resolve("data/pg_wal"));
        Files.createFile(wal.resolve("000000010000000000000001"));
        SitePreparationSteps siteSteps =
                new SitePreparationSteps(
                        new DataDirectory(directory.resolve("data")), new PostgresTools(directory));
        MemoryStore store =
                new MemoryStore()
                        .put(
                                Key.file("orders"),
                                new StoredSpec(
                                        SiteText.forSite(ClusterFiles.twoSitesText(""), "a"),
                                        "ann",
                                        Samples.NOW));

        // When
        PreparationPlan plan =
                siteSteps.planAfterQueries(() -> {
                    store.put(
                            Key.topology("orders"),
                            Files.exists(asked) ? Samples.topology() : Samples.adopted());
                    return PreparationPlan.at(
                            ClusterSnapshot.read(store, "orders"),
                            "pg1",
                            (spec, _, _) ->
                                    new Preparation.Node(
                                            "pg1", new Promise(Epoch.FIRST, 7), false, false),
                            siteSteps);
                });

        // Then
        assertThat(plan.preparation())
                .isEqualTo(new Preparation.BecomeStandby("pg2", new Epoch(2), false));
    }
}
