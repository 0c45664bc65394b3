package io.pgbaton.scheduler.work;

import static io.pgbaton.backup.MemoryArchive.segment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.backup.MemoryRepository;
import io.pgbaton.backup.archive.SegmentNames;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.store.Key;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WalGapMonitorTest {

    private final ArchivingCluster cluster = new ArchivingCluster();
    private final MemoryRepository repository = new MemoryRepository();
    private final WalGapMonitor monitor =
            new WalGapMonitor(cluster.context, Optional::empty, _ -> repository, cluster::pass);

    @BeforeEach
    void backUp() {
        repository.add("first", true, null);
    }

    @Test
    void shouldReadEachSegmentSinceTheBackupOnceWithinTheRateLimit() {
        // Given: segments of 1 MB, one of them before the backup and one outside the history
        SegmentNames names = new SegmentNames(new TimelineHistory(2, List.of()), 1 << 20);
        repository.archive(segment(2, 7), ArchivingCluster.NOON);
        repository.archive(segment(1, 9), ArchivingCluster.NOON);
        LongStream.range(9, 12_008)
                .forEach(number -> repository.archive(names.name(number), ArchivingCluster.NOON));

        // When
        List<Duration> pauses = List.of(check(), check(), check());

        // Then
        assertThat(pauses)
                .containsExactly(Duration.ZERO, Duration.ofMinutes(5), Duration.ofMinutes(5));
        assertThat(repository.verified())
                .hasSize(12_000)
                .doesNotHaveDuplicates()
                .startsWith(segment(2, 8));
        assertThat(cluster.context.clock().instant())
                .isEqualTo(ArchivingCluster.NOON.plusSeconds(120));
    }

    @Test
    void shouldReportADamagedSegmentAfterASecondCheck() {
        // Given
        repository.damage(segment(2, 8));

        // When, Then
        assertThat(check()).isEqualTo(Duration.ofSeconds(15));
        check();
        assertThat(awaitAlert("wal-missing")).contains(segment(2, 8) + " is damaged");
    }

    @Test
    void shouldRaiseAnAlertWhileTheCheckKeepsFailing() {
        // Given
        repository.refuse("no route");
        assertThat(check()).isEqualTo(Duration.ofSeconds(15));

        // When
        cluster.pass(Duration.ofMinutes(5));
        check();

        // Then
        assertThat(awaitAlert("wal-check-failed"))
                .isEqualTo("the WAL archive cannot be checked: no route");
        repository.refuse(null);
        check();
        await().until(() -> alert("wal-check-failed").isEmpty());
    }

    private Duration check() {
        return monitor.check(cluster.view());
    }

    private String awaitAlert(String name) {
        return await().until(() -> alert(name), Optional::isPresent).orElseThrow();
    }

    private Optional<String> alert(String name) {
        return cluster.context
                .store()
                .get(Key.alert("orders", name, "orders"))
                .map(stored -> stored.value())
                .map(FiringAlert::text);
    }
}
