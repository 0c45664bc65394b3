package io.pgbaton.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.backup.MemoryArchive;
import io.pgbaton.backup.MemoryRepository;
import io.pgbaton.backup.archive.ArchiveListing;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class ArchiveTakeoverTest {

    private final MemoryRepository repository = new MemoryRepository();
    private final ArchiveListing planned = ArchiveListing.read(repository);
    private final Instant last = planned.lastArchived().orElseThrow();

    @Test
    void shouldWaitOnlyUntilTheNewestFileIsOldEnough() {
        // Given
        List<Duration> waits = new ArrayList<>();

        // When: the repository's clock may be ahead
        for (long age : new long[] {3600, 100, -3600}) {
            takeover(last.plusSeconds(age), waits::add).awaitQuiet(_ -> {});
        }

        // Then
        assertThat(waits)
                .containsExactly(
                        ArchiveTakeover.QUIET_PERIOD.minusSeconds(100),
                        ArchiveTakeover.QUIET_PERIOD);
    }

    @Test
    void shouldRefuseAnArchiveThatGrowsDuringTheWait() {
        // Given
        ArchiveTakeover takeover =
                takeover(
                        last,
                        _ -> {
                            repository.archive(MemoryArchive.segment(2, 9), last.plusSeconds(60));
                            return true;
                        });

        // When, Then
        assertThatThrownBy(() -> takeover.awaitQuiet(_ -> {}))
                .hasMessageStartingWith("the repository is still in use");
    }

    private ArchiveTakeover takeover(Instant now, Predicate<Duration> sleep) {
        return new ArchiveTakeover(repository, planned, InstantSource.fixed(now), sleep);
    }
}
