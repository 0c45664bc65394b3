package io.pgbaton.cluster.domain.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.request.SwitchoverReport.Check;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SwitchoverReportTest {

    private final SwitchoverReport passed =
            new SwitchoverReport("pg1", "pg2", List.of(new Check("hold", true, "none")));

    @Test
    void shouldListOnlyTheChecksThatFailed() {
        // When
        SwitchoverReport report = passed.with(new Check("lag", false, "pg2 is behind"));

        // Then
        assertThat(SwitchoverReport.details(report.failedChecks()))
                .isEqualTo(Map.of("lag", "pg2 is behind"));
    }

    @Test
    void shouldReportAnUnknownResultWithoutFailing() {
        // When
        SwitchoverReport report = passed.with(new Check(SwitchoverReport.UNKNOWN, true, "pool rw"));

        // Then
        assertThat(passed.hasUnknown()).isFalse();
        assertThat(report.hasUnknown()).isTrue();
        assertThat(report.failedChecks()).isEmpty();
    }
}
