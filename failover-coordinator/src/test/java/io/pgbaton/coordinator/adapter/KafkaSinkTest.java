package io.pgbaton.coordinator.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.connect.bus.Topics;
import io.pgbaton.events.Topic;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KafkaSinkTest {

    @Test
    void shouldNameARefusedTopicAndTheReason() {
        assertThat(KafkaSink.alertText(new Topics.State.Checked(Map.of()))).isEmpty();
        assertThat(KafkaSink.alertText(new Topics.State.Checked(Map.of(Topic.POOLS, "policy"))))
                .hasValueSatisfying(text ->
                        assertThat(text)
                                .contains("pgbaton.pools (policy)")
                                .doesNotContain("is unreachable"));
    }

    @Test
    void shouldKeepTheClientsOwnErrorOutOfTheAlert() {
        assertThat(KafkaSink.alertText(new Topics.State.Unreachable("no value for key 'secret'")))
                .hasValueSatisfying(text -> assertThat(text).doesNotContain("secret"));
    }
}
