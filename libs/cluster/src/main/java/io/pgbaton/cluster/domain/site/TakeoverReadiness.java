package io.pgbaton.cluster.domain.site;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether the standby site could become active, as determined by its own decider.
 *
 * @param at when the state was determined
 * @param checkedAt when the site's nodes were last rehearsed and compared; null if never
 * @param reasons why the state is not {@link State#READY}
 */
public record TakeoverReadiness(
        Instant at, State state, @Nullable Instant checkedAt, List<String> reasons) {

    /** The age at which a state that the standby site has not repeated becomes unknown. */
    private static final Duration MAX_AGE = Duration.ofMinutes(1);

    /** Whether a takeover would work. */
    public enum State {
        READY,
        NOT_READY,
        UNKNOWN
    }

    public TakeoverReadiness {
        reasons = List.copyOf(reasons);
    }

    /** Returns the state for a standby site that has reported nothing. */
    public static TakeoverReadiness unreported(Instant now) {
        return new TakeoverReadiness(
                now, State.UNKNOWN, null, List.of("the standby site has not reported it"));
    }

    /** Returns this state, or an unknown one if it is outdated. */
    public TakeoverReadiness asOf(Instant now) {
        return now.isBefore(at.plus(MAX_AGE))
                ? this
                : new TakeoverReadiness(
                        at,
                        State.UNKNOWN,
                        checkedAt,
                        List.of(
                                "the standby site last reported it at "
                                        + at.truncatedTo(ChronoUnit.SECONDS)));
    }

    /** Returns the state and its reasons, as lines of text. */
    public String describe() {
        String verdict =
                switch (state) {
                    case READY -> "A takeover would work";
                    case NOT_READY -> "A takeover is NOT READY";
                    case UNKNOWN -> "It is UNKNOWN whether a takeover would work";
                };
        StringBuilder text = new StringBuilder(verdict);
        text.append(
                checkedAt == null
                        ? "."
                        : "; last checked at " + checkedAt.truncatedTo(ChronoUnit.SECONDS) + ".");
        reasons.forEach(reason -> text.append("\n  - ").append(reason));
        return text.toString();
    }
}
