package io.pgbaton.gateway.domain;

import static io.pgbaton.gateway.domain.Alerts.NOON;
import static io.pgbaton.gateway.domain.Alerts.alert;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.spec.ReceiverSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BacklogTest {

    private static final String DISK = "orders/disk-full/pg1";
    private static final String GRANTS = "orders/grants/pg1";
    private static final FiringAlert FULL = alert("disk-full", "critical", NOON);

    private final ReceiverSpec receiver = Alerts.receiver(Path.of("/url"), Path.of("/secret"));

    @Test
    void shouldNotifyOfAnAlertOnce() {
        // When
        List<Message> before = Backlog.of(receiver, Map.of(DISK, FULL), Map.of(), path -> false);
        List<Message> after =
                Backlog.of(receiver, Map.of(DISK, FULL), Map.of(DISK, FULL), path -> false);

        // Then
        assertThat(before).containsExactly(new Message(DISK, FULL, false));
        assertThat(after).isEmpty();
    }

    @Test
    void shouldNotifyOfAResolutionThatWasNotObserved() {
        // When
        List<Message> backlog = Backlog.of(receiver, Map.of(), Map.of(DISK, FULL), path -> false);

        // Then
        assertThat(backlog).containsExactly(new Message(DISK, FULL, true));
    }

    @Test
    void shouldNotifyAgainIfAnAlertRefiresOrWorsensButNotIfItIsReworded() {
        // Given
        FiringAlert back = alert("disk-full", "critical", NOON.plusSeconds(60));
        FiringAlert worse = alert("disk-full", "warning", NOON);
        FiringAlert reworded =
                new FiringAlert("pg1", "disk-full", "critical", "other words", "-", NOON);

        // When
        List<Message> again =
                Backlog.of(receiver, Map.of(DISK, back), Map.of(DISK, FULL), path -> false);
        List<Message> changed =
                Backlog.of(receiver, Map.of(DISK, worse), Map.of(DISK, FULL), path -> false);
        List<Message> same =
                Backlog.of(receiver, Map.of(DISK, reworded), Map.of(DISK, FULL), path -> false);

        // Then
        assertThat(again).containsExactly(new Message(DISK, back, false));
        assertThat(changed).containsExactly(new Message(DISK, worse, false));
        assertThat(same).isEmpty();
    }

    @Test
    void shouldSendResolutionsFirstAndThenTheOldestAlerts() {
        // Given
        FiringAlert grants = alert("grants", "warning", NOON.minusSeconds(60));
        Map<String, FiringAlert> reported = Map.of("orders/gone/pg1", alert("gone", "info", NOON));

        // When
        List<Message> backlog =
                Backlog.of(receiver, Map.of(DISK, FULL, GRANTS, grants), reported, path -> false);

        // Then
        assertThat(backlog)
                .extracting(message -> message.alert().alert())
                .containsExactly("gone", "grants", "disk-full");
    }

    @Test
    void shouldNotifyOnlyAboutTheSelectedClusters() {
        // Given
        ReceiverSpec other = Alerts.receiver(Path.of("/url"), Path.of("/secret"), "payments");

        // When
        List<Message> backlog = Backlog.of(other, Map.of(DISK, FULL), Map.of(), path -> false);

        // Then
        assertThat(backlog).isEmpty();
    }

    @Test
    void shouldGiveEachMessageTheSameIdOnEveryGateway() {
        // Given
        Message opened = new Message(DISK, FULL, false);

        // When
        String id = opened.id();

        // Then
        assertThat(new Message(DISK, FULL, false).id()).isEqualTo(id);
        assertThat(new Message(DISK, FULL, true).id()).isNotEqualTo(id);
    }

    @Test
    void shouldRepeatAlertsThatExpireAtTheReceiver() {
        // When
        List<Message> backlog =
                Backlog.of(receiver, Map.of(DISK, FULL), Map.of(DISK, FULL), path -> true);

        // Then
        assertThat(backlog).containsExactly(new Message(DISK, FULL, false));
    }
}
