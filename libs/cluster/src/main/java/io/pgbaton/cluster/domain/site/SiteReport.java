package io.pgbaton.cluster.domain.site;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The status of both sites as observed by one site's decider. It is for display only, and no
 * decision depends on it.
 *
 * @param here the reporting site
 * @param role the role of the reporting site
 * @param otherAnswers whether any node of the other site responds
 * @param completeUntil the time up to which the standby site has all commits; null if unknown
 * @param lost the commits that only a replaced site had, and where they are saved, as lines of text
 * @param takeover whether the standby site could become active; null during a change of site
 */
public record SiteReport(
        Instant at,
        String here,
        String other,
        Role role,
        boolean otherAnswers,
        @Nullable Instant completeUntil,
        List<NodeLine> nodes,
        List<String> lost,
        @Nullable TakeoverReadiness takeover) {
    /**
     * The age at which a report is considered stale. A new one is normally written every few
     * seconds.
     */
    private static final Duration VALIDITY = Duration.ofSeconds(30);

    /** The current role of a site. */
    public enum Role {
        /** The site is active, or about to become active. */
        SERVES,
        /**
         * The site has handed over to the other site, and does not know yet whether that site has
         * become active.
         */
        GIVES,
        /**
         * The site has detected that the other site has become active, and does not replicate from
         * it yet.
         */
        REPLACED,
        /** The site is the standby site: its nodes replicate from the other site's primary. */
        FOLLOWS,
        /**
         * The site had a complete outage and cannot reach the other site to check whether that one
         * is active.
         */
        WAITS
    }

    /**
     * The status of one node of either site.
     *
     * @param state the stored form of a {@link State}, or a state that this version does not know
     * @param completeUntil for a standby that has the active site's data, the time up to which it
     *     has all commits; null if unknown
     */
    public record NodeLine(
            String node, String site, String state, @Nullable Instant completeUntil) {
        public NodeLine(String node, String site, State state, @Nullable Instant completeUntil) {
            this(node, site, state.stored, completeUntil);
        }

        /** Returns the node's state as it is shown to operators. */
        public String stateText() {
            return knownState().map(known -> known.text).orElse(state);
        }

        private boolean writable() {
            return knownState().equals(Optional.of(State.WRITABLE));
        }

        private Optional<State> knownState() {
            return Arrays.stream(State.values())
                    .filter(known -> known.stored.equals(state))
                    .findFirst();
        }
    }

    /**
     * The state of a node of either site. The stored forms are values in etcd and in JSON output,
     * and must not change.
     */
    public enum State {
        DOWN("down", "down"),
        SILENT("no answer", "not responding"),
        REPLICATING("follows", "replicating"),
        NOT_REPLICATING("does not follow", "not replicating"),
        WRITABLE("takes writes", "writable"),
        NOT_WRITABLE("takes no writes", "not writable");

        private final String stored;
        private final String text;

        State(String stored, String text) {
            this.stored = stored;
            this.text = text;
        }
    }

    public SiteReport {
        nodes = List.copyOf(nodes);
        lost = List.copyOf(lost);
    }

    /** Returns whether this report is recent enough to describe the current state. */
    public boolean validAt(Instant now) {
        return now.isBefore(at.plus(VALIDITY));
    }

    /**
     * Returns the replication lag of the standby site according to this report. For a stale report,
     * the lag is counted up to now.
     */
    public Optional<Duration> standbySiteLag(Instant now) {
        return Optional.ofNullable(completeUntil)
                .map(until -> Duration.between(until, validAt(now) ? at : now))
                .map(age -> age.isNegative() ? Duration.ZERO : age);
    }

    /** Returns a summary of this report in one or two sentences. */
    public String describe(Instant now) {
        if (!validAt(now)) {
            return "The state of the sites is unknown: no failover-coordinator of site %s has reported it since %s."
                    .formatted(here, at.truncatedTo(ChronoUnit.SECONDS));
        }
        return switch (role) {
            case SERVES ->
                    "Site %s is active. Site %s %s; %s."
                            .formatted(
                                    here,
                                    other,
                                    otherAnswers ? "is the standby site" : "does not respond",
                                    complete(now));
            case FOLLOWS ->
                    "Site %s %s. Site %s is the standby site; %s."
                            .formatted(
                                    other,
                                    otherAnswers
                                            ? "is active"
                                            : "was last active, but does not respond",
                                    here,
                                    complete(now));
            case GIVES ->
                    "Site %s is switching over to site %s%s."
                            .formatted(
                                    here,
                                    other,
                                    otherAnswers
                                            ? ""
                                            : ", which does not respond: neither site is known to be active");
            case REPLACED ->
                    "Site %s has started to take over, but is not confirmed to be active yet. Site %s accepts no writes."
                            .formatted(other, here);
            case WAITS ->
                    "Site %s had a complete outage and cannot check whether site %s is active, so it accepts no writes."
                            .formatted(here, other);
        };
    }

    /**
     * Returns whether a takeover would work and what it would lose, or empty during a change of
     * site.
     */
    public Optional<String> describeTakeover(Instant now) {
        if (role != Role.SERVES && role != Role.FOLLOWS) {
            return Optional.empty();
        }
        String loss =
                standbySiteLag(now)
                        .map(lag -> "the commits of the last %d s".formatted(lag.toSeconds() + 1))
                        .orElse("an unknown number of commits");
        return Optional.of(
                Objects.requireNonNullElse(takeover, TakeoverReadiness.unreported(now))
                                .asOf(now)
                                .describe()
                        + "\nA planned takeover loses nothing. A forced one would lose "
                        + loss
                        + ".");
    }

    private String complete(Instant now) {
        return completeUntil == null
                ? "its replication lag is unknown"
                : "its data is complete up to %s, %d s behind"
                        .formatted(
                                completeUntil.truncatedTo(ChronoUnit.SECONDS),
                                standbySiteLag(now).orElseThrow().toSeconds());
    }

    /**
     * Returns whether the state of the sites allows this site's clients to write to the given
     * primary.
     */
    public boolean writable(String primary, Instant now) {
        return role == Role.SERVES
                || (role == Role.FOLLOWS
                        && validAt(now)
                        && nodes.stream()
                                .anyMatch(line -> line.node().equals(primary) && line.writable()));
    }
}
