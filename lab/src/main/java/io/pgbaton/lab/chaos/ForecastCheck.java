package io.pgbaton.lab.chaos;

import io.pgbaton.lab.chaos.history.Violation;
import io.pgbaton.lab.host.LabFailure;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks that the forecast in the output of {@code pgbaton status} was not too optimistic. */
final class ForecastCheck {
    private static final Pattern SENTENCE = Pattern.compile("(?m)^If (.+?) is lost, (.+)$");

    /** The effects with which a forecast does not promise that writes continue. */
    private static final Pattern WARNING =
            Pattern.compile(
                    "writes (then )?wait|no standby can be promoted|may hang|result is unknown");

    private final Supplier<String> status;
    private final Consumer<String> notes;
    private String recorded = "";

    /**
     * @param status returns the output of {@code pgbaton status}
     * @param notes receives each recorded forecast
     */
    ForecastCheck(Supplier<String> status, Consumer<String> notes) {
        this.status = status;
        this.notes = notes;
    }

    /** Records the current forecast. */
    void record() {
        recorded =
                String.join(
                        "\n",
                        SENTENCE.matcher(status.get()).results().map(MatchResult::group).toList());
        notes.accept("forecast: " + (recorded.isEmpty() ? "none" : recorded));
    }

    /**
     * Waits for service if the recorded forecast had promised it. Call this while the component is
     * still lost.
     *
     * @param awaitService throws {@link LabFailure} if clients are not served in time
     */
    Optional<Violation> verify(String lost, Runnable awaitService) {
        if (!promisesWritesWithout(lost)) {
            return Optional.empty();
        }
        try {
            awaitService.run();
            return Optional.empty();
        } catch (LabFailure e) {
            return Optional.of(
                    new Violation(
                            Violation.Kind.OPTIMISTIC_FORECAST,
                            "%s was lost, and the run %s; status had said: %s"
                                    .formatted(lost, e.what(), recorded)));
        }
    }

    /**
     * A forecast omits the components whose loss does no harm. Without a forecast, nothing is
     * promised.
     */
    private boolean promisesWritesWithout(String lost) {
        Matcher sentence = SENTENCE.matcher(recorded);
        while (sentence.find()) {
            if (List.of(sentence.group(1).split(" or ", -1)).contains(lost)) {
                return !WARNING.matcher(sentence.group(2)).find();
            }
        }
        return !recorded.isEmpty();
    }
}
