package io.pgbaton.pools.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class HostEntryTest {
    private static final String NAME = "db1";
    private static final String OLD = "10.0.0.1";
    private static final String NEW = "10.0.0.2";
    private static final HostEntry IDENTIFIED = new HostEntry(NAME, List.of(OLD), true);

    @Test
    void shouldUseOnlyTheIdentifiedOneOfSeveralAddresses() {
        assertThat(HostEntry.next(NAME, null, OLD, List.of(NEW, OLD), true)).contains(IDENTIFIED);
    }

    @Test
    void shouldFollowANewRecordOnlyAfterItsServerIsIdentified() {
        assertThat(HostEntry.next(NAME, IDENTIFIED, OLD, List.of(NEW), true)).contains(IDENTIFIED);
        assertThat(HostEntry.next(NAME, IDENTIFIED, NEW, List.of(NEW), true))
                .contains(new HostEntry(NAME, List.of(NEW), true));
    }

    @Test
    void shouldUseThisHostsDnsAnswerIfTheCoordinatorsDiffers() {
        assertThat(HostEntry.next(NAME, IDENTIFIED, "127.0.1.1", List.of(OLD), true))
                .contains(new HostEntry(NAME, List.of(OLD), false));
    }

    @Test
    void shouldKeepTheEntryAfterARestartWithoutDns() {
        // Given
        HostEntry own = new HostEntry(NAME, List.of(NEW), false);

        // When, Then
        assertThat(HostEntry.next(NAME, own, OLD, List.of(), false)).contains(own);
        assertThat(HostEntry.next(NAME, own, OLD, List.of(OLD), false)).contains(own);
    }

    @Test
    void shouldStartWithTheFallbackIfDnsHasNeverAnswered() {
        assertThat(HostEntry.next(NAME, null, OLD, List.of(OLD), false))
                .contains(new HostEntry(NAME, List.of(OLD), false));
        assertThat(HostEntry.next(NAME, null, null, List.of(), false)).isEmpty();
    }
}
