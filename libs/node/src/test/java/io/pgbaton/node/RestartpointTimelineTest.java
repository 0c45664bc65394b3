package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartpointTimelineTest {
    @ParameterizedTest
    @CsvSource({
        "shut down in recovery, 1, 2, true",
        "shut down in recovery, 2, 2, false",
        "in production, 1, 2, false",
        "shut down, 2, 0, false"
    })
    void shouldDetectAStandbyWhoseRestartpointIsOnAnEarlierTimeline(
            String state, int checkpoint, int reached, boolean expected) {
        ControlFile control =
                ControlFile.parse(
"""
Database cluster state:               %s
Latest checkpoint's TimeLineID:       %d
Min recovery ending loc's timeline:   %d
"""
                                .formatted(state, checkpoint, reached));

        assertThat(control.stoppedBeforeRestartpointOnTimeline()).isEqualTo(expected);
    }
}
