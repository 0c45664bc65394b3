package io.pgbaton.cluster.domain.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.request.SwitchoverReport.Check;
import io.pgbaton.cluster.domain.site.SiteActivationRequest.State;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteActivationRequestTest {

    @ParameterizedTest
    @CsvSource({
        "false, true, RUNNING",
        "false, false, REFUSED",
        "true, true, CHECKED",
        "true, false, CHECKED"
    })
    void shouldRunOnlyIfAllChecksPassAndItIsNoDryRun(boolean dryRun, boolean passes, State state) {
        // Given
        List<Check> checks = List.of(new Check("hold", true, ""), new Check("lag", passes, ""));

        // When
        SiteActivationRequest checked = request(dryRun).withChecks(checks);

        // Then
        assertThat(checked.state()).isEqualTo(state);
        assertThat(checked.allChecksPassed()).isEqualTo(passes);
    }

    @ParameterizedTest
    @CsvSource({
        "ASKED, true, false",
        "RUNNING, false, false",
        "DONE, false, true",
        "CHECKED, false, true",
        "REFUSED, false, true",
        "GIVEN_UP, false, true"
    })
    void shouldWaitThenRunThenEnd(State state, boolean waiting, boolean ended) {
        // When
        SiteActivationRequest request = request(false).ended(state, "");

        // Then
        assertThat(request.waiting()).isEqualTo(waiting);
        assertThat(request.hasEnded()).isEqualTo(ended);
    }

    private static SiteActivationRequest request(boolean dryRun) {
        return SiteActivationRequest.request("1", "ann", Instant.EPOCH, dryRun, null);
    }
}
