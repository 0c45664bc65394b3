package io.pgbaton.cluster.domain;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * That the site whose etcd has this is to serve, and what became of it. A person writes it as
 * {@link State#ASKED}; everything after that is the decider's.
 *
 * @param dryRun only report what stands against it
 * @param force null: the other site hands the writes over, and nothing is lost
 * @param checks what was looked at before anything was touched
 * @param answer how it ended, for people; null until then
 */
public record SiteTake(
        String id,
        String author,
        Instant asked,
        boolean dryRun,
        @Nullable Force force,
        State state,
        List<SwitchoverReport.Check> checks,
        @Nullable String answer)
        implements Order {
    /** The check that says what a forced one loses. */
    public static final String LOST = "lost";

    /**
     * What a person answers for who does not wait for the other site.
     *
     * @param fenced that those of its nodes are off which are silent
     */
    public record Force(String reason, boolean fenced) {}

    /** How far it is. */
    public enum State {
        /** Waits for a decider. */
        ASKED,
        /** The writes are on their way. */
        RUNNING,
        /** This site serves. */
        DONE,
        /** A dry run's end; the checks say whether it could be. */
        CHECKED,
        /** Nothing was touched. */
        REFUSED,
        /** It began, and the other site has kept the writes. */
        GIVEN_UP
    }

    public SiteTake {
        checks = List.copyOf(checks);
    }

    /** A new one. */
    public static SiteTake ask(
            String id, String author, Instant now, boolean dryRun, @Nullable Force force) {
        return new SiteTake(id, author, now, dryRun, force, State.ASKED, List.of(), null);
    }

    @Override
    public boolean waiting() {
        return state == State.ASKED;
    }

    @Override
    public boolean over() {
        return state != State.ASKED && state != State.RUNNING;
    }

    /** Whether no check has failed. */
    public boolean unopposed() {
        return checks.stream().allMatch(SwitchoverReport.Check::passed);
    }

    /**
     * This order once it was checked: it runs where it is meant to, and nothing stands against it.
     */
    public SiteTake checked(List<SwitchoverReport.Check> found) {
        boolean passed = found.stream().allMatch(SwitchoverReport.Check::passed);
        State next = dryRun ? State.CHECKED : passed ? State.RUNNING : State.REFUSED;
        return new SiteTake(id, author, asked, dryRun, force, next, found, null);
    }

    public SiteTake ended(State end, String told) {
        return new SiteTake(id, author, asked, dryRun, force, end, checks, told);
    }
}
