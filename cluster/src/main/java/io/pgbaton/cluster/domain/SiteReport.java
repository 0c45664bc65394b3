package io.pgbaton.cluster.domain;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Both sites as the decider of one saw them; for people, nothing is decided by it.
 *
 * @param here the site that tells
 * @param role what that does
 * @param otherAnswers whether any node of the other site does
 * @param completeUntil the site that follows has all that was committed until then; null: not known
 * @param lost what a site that was replaced had for itself, and where that is kept; a line each
 */
public record SiteReport(
        Instant at,
        String here,
        String other,
        Role role,
        boolean otherAnswers,
        @Nullable Instant completeUntil,
        List<NodeLine> nodes,
        List<String> lost) {
    /** One is written every few seconds: what is older than this tells nothing of the present. */
    private static final Duration HOLDS = Duration.ofSeconds(30);

    /** What a site does. */
    public enum Role {
        /** It takes the writes, or is about to. */
        SERVES,
        /**
         * It has handed the writes over, and does not know yet whether the other site has taken
         * them.
         */
        GIVES,
        /** It has found out that the other site has taken the writes, and does not follow yet. */
        REPLACED,
        /** Its nodes are standbys of the other site's primary. */
        FOLLOWS,
        /** It was down as a whole, and cannot ask the other site whether that serves. */
        WAITS
    }

    /**
     * A node of either site.
     *
     * @param completeUntil of a standby with data of the site that serves; null: not known
     */
    public record NodeLine(
            String node, String site, String state, @Nullable Instant completeUntil) {
        /** The state of a primary that clients can write to. */
        public static final String WRITES = "takes writes";
    }

    public SiteReport {
        nodes = List.copyOf(nodes);
        lost = List.copyOf(lost);
    }

    /** Whether it still tells of the present. */
    public boolean holds(Instant now) {
        return now.isBefore(at.plus(HOLDS));
    }

    /** How old the data of the site that follows are, at least by this report. */
    public Optional<Duration> behind(Instant now) {
        return Optional.ofNullable(completeUntil)
                .map(until -> Duration.between(until, holds(now) ? at : now))
                .map(age -> age.isNegative() ? Duration.ZERO : age);
    }

    /** All of it in a sentence or two. */
    public String told(Instant now) {
        if (!holds(now)) {
            return "What the sites do is not known: no failover-coordinator of site %s has told it since %s."
                    .formatted(here, at.truncatedTo(ChronoUnit.SECONDS));
        }
        return switch (role) {
            case SERVES ->
                    "Site %s serves. Site %s %s; %s."
                            .formatted(
                                    here,
                                    other,
                                    otherAnswers ? "follows" : "does not answer",
                                    complete(now));
            case FOLLOWS ->
                    "Site %s %s. Site %s follows; %s."
                            .formatted(
                                    other,
                                    otherAnswers ? "serves" : "served last, and does not answer",
                                    here,
                                    complete(now));
            case GIVES ->
                    "Site %s hands the writes over to site %s%s."
                            .formatted(
                                    here,
                                    other,
                                    otherAnswers
                                            ? ""
                                            : ", which does not answer: nobody is known to serve");
            case REPLACED ->
                    "Site %s has begun to take the writes, and is not seen to serve yet. Site %s takes none."
                            .formatted(other, here);
            case WAITS ->
                    "Site %s was down as a whole, and cannot ask site %s whether that serves: it takes no writes."
                            .formatted(here, other);
        };
    }

    private String complete(Instant now) {
        return completeUntil == null
                ? "until when its data are complete is not known"
                : "its data are complete until %s, %d s behind"
                        .formatted(
                                completeUntil.truncatedTo(ChronoUnit.SECONDS),
                                behind(now).orElseThrow().toSeconds());
    }

    /** Whether nothing about the sites keeps clients here from writing to this primary. */
    public boolean writable(String primary, Instant now) {
        return role == Role.SERVES
                || (role == Role.FOLLOWS
                        && holds(now)
                        && nodes.stream()
                                .anyMatch(
                                        line ->
                                                line.node().equals(primary)
                                                        && line.state().equals(NodeLine.WRITES)));
    }
}
