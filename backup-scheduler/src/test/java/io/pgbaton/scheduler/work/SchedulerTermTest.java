package io.pgbaton.scheduler.work;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SchedulerTermTest {

    private final ArchivingCluster cluster = new ArchivingCluster();

    @Test
    void shouldRetryABackupThatASwitchoverInProgressHasInterrupted() {
        assertThat(SchedulerTerm.movedSince(cluster.topology, cluster.duringSwitchover())).isTrue();
        assertThat(SchedulerTerm.movedSince(cluster.topology, cluster.view())).isFalse();
    }
}
