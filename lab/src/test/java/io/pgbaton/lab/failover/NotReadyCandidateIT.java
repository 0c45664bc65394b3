package io.pgbaton.lab.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests failovers while pg2, which would win a tie otherwise, lacks the application's line in
 * pg_hba.conf.
 */
@Tag("long-failover")
class NotReadyCandidateIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @RegisterExtension
    static final AdoptedLab LAB = new AdoptedLab(builder -> builder.coordinators(2));

    @Test
    void shouldPromoteItOnlyIfItIsAheadAndThenNameTheSwitchover() {
        // Given
        Lab lab = LAB.lab();
        Commands.run(
                "sed",
                "-i",
                "/orders/d",
                lab.run().of("pg2").resolve("data/pg_hba.conf").toString());
        lab.node("pg2").asSuperuser("select pg_reload_conf()");
        LabAdoption.cli(lab, "switchover", "--dry-run");
        Await.until(
                "the record", TIMEOUT, () -> LAB.topology().nodesNotReady().equals(Set.of("pg2")));
        String decider = LAB.etcd().get(Key.decider(LabClusterFile.CLUSTER)).orElseThrow().id();

        // When: a clean shutdown gives both standbys the same WAL
        lab.kill(decider);
        lab.stop("pg1");

        // Then
        assertThat(successorOf("pg1")).isEqualTo("pg3");

        // When: only pg2 has the last commit
        lab.restart("pg1");
        Await.until("both voters", TIMEOUT, () -> LAB.topology().rule().voters().size() == 2);
        LabAdoption.cli(lab, "hold", "--reason", "test");
        lab.blockReplication("pg1", "pg3");
        lab.node("pg3").asSuperuser("create table last_commit ()");
        lab.kill("pg3");
        LabAdoption.cli(lab, "release");

        // Then
        assertThat(successorOf("pg3")).isEqualTo("pg2");
        lab.healAll();
        lab.restart("pg3");
        Await.until("the alert", TIMEOUT, () -> alert().contains("pgbaton switchover --to pg1"));
        Health.awaitStreams(lab, lab.node("pg2"));
        LabAdoption.cli(lab, "switchover", "--to", "pg1");
        assertThat(LAB.topology().nodesNotReady()).containsExactly("pg2");
    }

    private static String alert() {
        return LAB.etcd()
                .get(Key.alert(LabClusterFile.CLUSTER, "not-ready", LabClusterFile.CLUSTER))
                .map(FiringAlert::text)
                .orElse("");
    }

    private static String successorOf(String old) {
        Await.until("another primary", TIMEOUT, () -> !LAB.topology().primary().equals(old));
        return LAB.topology().primary();
    }
}
