package io.pgbaton.cluster.spec;

import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import java.time.Duration;
import java.util.Objects;

/**
 * How long a planned change of the primary waits for running transactions.
 *
 * @param waitTimeout the limit while clients keep working
 * @param pauseTimeout the limit while the pools queue their clients
 */
public record DrainPolicy(Duration waitTimeout, Duration pauseTimeout) {

    /** The policy that applies if the cluster file has none. */
    public static final DrainPolicy DEFAULT =
            new DrainPolicy(Duration.ofSeconds(30), Duration.ofSeconds(10));

    /** Returns this policy as the options of a switchover. */
    public SwitchoverRequest.Drain options() {
        return new SwitchoverRequest.Drain(waitTimeout.toMillis(), false, pauseTimeout.toMillis());
    }

    /** Returns a request's own options, or else those of this policy. */
    public SwitchoverRequest.Drain optionsFor(SwitchoverRequest request) {
        return Objects.requireNonNullElseGet(request.drain(), this::options);
    }

    static DrainPolicy read(Section spec) {
        Section section = spec.optionalSection("drain");
        ScalarReader<Duration> limit =
                ScalarReader.duration(Duration.ofSeconds(2), SwitchoverRequest.Drain.POLICY_LIMIT);
        DrainPolicy policy =
                new DrainPolicy(
                        section.optional("waitTimeout", DEFAULT.waitTimeout(), limit),
                        section.optional("pauseTimeout", DEFAULT.pauseTimeout(), limit));
        section.reportUnknownKeys();
        return policy;
    }
}
