package io.pgbaton.pools.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/**
 * Tests that a pgpool is not sent the same command at a constant rate forever, however it behaves.
 */
class PgpoolPatienceProperties {

    private static final Instant START = Instant.parse("2026-12-22T10:00:00Z");
    private static final Duration DAY = Duration.ofDays(1);

    /**
     * The configurator checks every second, and pgpool detaches the node again some seconds after
     * each attempt.
     */
    @Property(tries = 6)
    void shouldBackOffReattachingANodeThatKeepsBeingDetached(
            @ForAll @IntRange(min = 2, max = 600) int stays, @ForAll boolean byOther) {
        // Given
        ReattachBackoff reattachBackoff = ReattachBackoff.NONE;
        int tries = 0;
        Instant usedUntil = START;

        // When
        for (Instant now = START; now.isBefore(START.plus(DAY)); now = now.plusSeconds(1)) {
            boolean used = now.isBefore(usedUntil);
            reattachBackoff =
                    reattachBackoff.afterCheck(
                            used ? Set.of("pg3") : Set.of(), used ? Set.of() : Set.of("pg3"), now);
            if (!used && reattachBackoff.due("pg3", now)) {
                tries++;
                usedUntil = now.plusSeconds(stays);
                reattachBackoff =
                        byOther ? reattachBackoff : reattachBackoff.afterAttempt("pg3", now);
            }
        }

        // Then: attempts follow after 30 s, one minute, two minutes, and so on up to an hour
        assertThat(tries).isBetween(24, 32);
    }

    @Property(tries = 200)
    void shouldImmediatelyReattachANodeThatHadStayedAttached(
            @ForAll @IntRange(min = 2, max = 48) int hours) {
        // Given
        Instant end = START.plus(Duration.ofHours(hours));
        ReattachBackoff reattachBackoff =
                ReattachBackoff.NONE
                        .afterCheck(Set.of(), Set.of("pg3"), START)
                        .afterAttempt("pg3", START)
                        .afterCheck(Set.of("pg3"), Set.of(), START.plusSeconds(1))
                        .afterCheck(Set.of("pg3"), Set.of(), end);

        // When
        ReattachBackoff gone = reattachBackoff.afterCheck(Set.of(), Set.of("pg3"), end);

        // Then
        assertThat(gone.due("pg3", end)).isTrue();
    }

    @Property(tries = 20)
    void shouldBackOffRepeatingACommandThatHasNoEffect(
            @ForAll @IntRange(min = 20, max = 2000) int look) {
        // Given
        Target target = new Target(new Epoch(4), "pg2", "10.0.0.2", 5432);
        PgpoolAction lead = new PgpoolAction.SetPrimary(1);
        PgpoolCommandRetry retry = new PgpoolCommandRetry(target, lead, START, 1);
        Duration hour = Duration.ofHours(1);

        // When
        for (Instant now = START; now.isBefore(START.plus(hour)); now = now.plusMillis(look)) {
            PgpoolCommandRetry next = PgpoolCommandRetry.next(retry, target, lead, now);
            retry = next == null ? retry : next;
        }

        // Then: the command is repeated after 3 s, 6 s, and so on up to 48 s
        assertThat(retry.times()).isBetween(70, 80);
    }

    @Property(tries = 20)
    void shouldProceedImmediatelyWithTheNextStep(@ForAll @IntRange(max = 3) int node) {
        // Given
        Target target = new Target(new Epoch(4), "pg2", "10.0.0.2", 5432);
        PgpoolCommandRetry attach =
                PgpoolCommandRetry.next(null, target, new PgpoolAction.Attach(node), START);

        // When
        PgpoolCommandRetry lead =
                PgpoolCommandRetry.next(attach, target, new PgpoolAction.SetPrimary(node), START);

        // Then
        assertThat(lead).isNotNull();
    }
}
