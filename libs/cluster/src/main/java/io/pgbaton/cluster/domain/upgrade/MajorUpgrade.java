package io.pgbaton.cluster.domain.upgrade;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.request.OperatorRequest;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The request for and state of a major version upgrade (docs/design/failover.md, "Another major
 * version"). The servers of each version form a side. The active side serves clients and is the
 * cluster; the inactive side has a copy and replicates from it. An operator requests the start,
 * each switchover or switchback, and the end. The decider does the rest.
 *
 * @param from the original major version
 * @param to the target major version
 * @param file the cluster file of the inactive side
 * @param first the primary of the inactive side, from which the other nodes of that side are cloned
 * @param publisher the primary of the active side, the only node with the replication slots that
 *     the inactive side reads
 * @param copy the ID of the copy for which those slots were created, which distinguishes it from
 *     earlier copies; null if there are no slots
 * @param end the LSN up to which that copy replays WAL before it is upgraded; after a switch, the
 *     LSN from which the previously active side replicates
 * @param moved whether the new version is active
 * @param answer what the upgrade is waiting for, or how it ended; null if there is nothing to
 *     report
 * @param agreed the names of the differences between the sides that the operator accepted for the
 *     switch; null in a request that an earlier version stored
 */
public record MajorUpgrade(
        String id,
        String author,
        Instant asked,
        int from,
        int to,
        String file,
        String first,
        String publisher,
        @Nullable String copy,
        @Nullable Lsn end,
        boolean moved,
        State state,
        @Nullable String answer,
        @Nullable List<String> agreed)
        implements OperatorRequest {

    /**
     * The setting that records which upgrade request produced a data directory. Clones of that
     * directory inherit it.
     */
    public static final String SETTING = "pgbaton.upgraded";

    /**
     * The prefix of {@code answer} while a step is being retried. Other versions read and write it,
     * so it must not change.
     */
    private static final String RETRYING = "tries again: ";

    /** The state of a major version upgrade. */
    public enum State {
        /** The servers of the new version are being created. */
        BUILDING,
        /**
         * The inactive side is replicating, and has or will receive everything that the active side
         * writes.
         */
        FOLLOWING,
        /** An operator has requested a switchover or switchback between the sides. */
        ASKED,
        /** The sides have switched, and the previously active side must now start replicating. */
        EXCHANGED,
        /** The inactive side can no longer become active. */
        LOST,
        /** The inactive side is being removed. */
        REMOVING,
        /** The upgrade has ended, and only one side remains. */
        OVER
    }

    public MajorUpgrade {
        agreed = agreed == null ? List.of() : List.copyOf(agreed);
    }

    @Override
    public List<String> agreed() {
        return Objects.requireNonNull(agreed);
    }

    /** Creates a new upgrade request, for which no work has been done yet. */
    public static MajorUpgrade request(
            String id,
            String author,
            Instant asked,
            int from,
            int to,
            String file,
            String first,
            String publisher) {
        return new MajorUpgrade(
                id,
                author,
                asked,
                from,
                to,
                file,
                first,
                publisher,
                null,
                null,
                false,
                State.BUILDING,
                null,
                null);
    }

    @Override
    public boolean waiting() {
        return false;
    }

    @Override
    public boolean hasEnded() {
        return state == State.OVER;
    }

    /**
     * Returns whether an upgrade from a major version can be rolled back after its switchover.
     * Before version 16, logical decoding cannot distinguish replicated changes from local ones.
     */
    public static boolean allowsSwitchback(int from) {
        return from >= 16;
    }

    /**
     * Returns a sentence that states whether an upgrade from a major version can be rolled back.
     */
    public static String describeRollback(int from) {
        return allowsSwitchback(from)
                ? "switchback to PostgreSQL %d is possible until you finish the upgrade"
                        .formatted(from)
                : "this upgrade is one-way: after the switchover there is no switchback to PostgreSQL %d"
                        .formatted(from);
    }

    /** Returns the major version of the inactive side. */
    public int inactiveVersion() {
        return moved ? from : to;
    }

    /**
     * Returns why the upgrade blocks a switchover to another primary; empty if it does not. A
     * failover ignores this, and the inactive side must then be rebuilt.
     */
    public Optional<String> switchoverBlocker() {
        return switch (state) {
            case LOST, REMOVING, OVER -> Optional.empty();
            case BUILDING, FOLLOWING, ASKED, EXCHANGED ->
                    Optional.of(
                            "the PostgreSQL %d servers can replicate only from %s, and a new primary would make them unusable; end the upgrade first: pgbaton major-upgrade %s"
                                    .formatted(
                                            inactiveVersion(),
                                            publisher,
                                            moved ? "finish" : "cancel"));
        };
    }

    /**
     * Returns a copy of this request in which the inactive side can no longer become active. If the
     * old version is active, the new servers are removed and must be rebuilt. If the new version is
     * active, a switchback is no longer possible.
     */
    public MajorUpgrade withInactiveSideLost(String why) {
        return moved
                ? withState(
                        State.LOST,
                        why
                                + "; a switchback is no longer possible, so run pgbaton major-upgrade finish")
                : withState(State.REMOVING, why + "; start the upgrade again");
    }

    /**
     * Returns a copy of this request in which a switch between the sides is requested.
     *
     * @param who the operator who requests the switch
     * @param differs the names of the accepted differences between the sides
     */
    public MajorUpgrade withSwitchRequested(String who, List<String> differs) {
        return new MajorUpgrade(
                id,
                who,
                asked,
                from,
                to,
                file,
                first,
                publisher,
                copy,
                end,
                moved,
                State.ASKED,
                null,
                differs);
    }

    /** Returns a phrase that says who requested the switch and which differences they accepted. */
    public String switchReason() {
        return "requested by " + requesterDescription();
    }

    /** Returns the operator's name, followed by the differences that they accepted, if any. */
    public String requesterDescription() {
        return agreed().isEmpty()
                ? author
                : author + ", who accepted these differences: " + String.join(", ", agreed());
    }

    /** Returns a copy of this request with a new state and status message. */
    public MajorUpgrade withState(State next, @Nullable String reported) {
        return with(file, first, publisher, copy, end, moved, next, reported);
    }

    /** Returns a copy of this request that reports that a step has failed and is being retried. */
    public MajorUpgrade retrying(@Nullable String cause) {
        return withState(state, RETRYING + cause);
    }

    /** Returns a description of the failure if a step is being retried. */
    public Optional<String> retriedFailure() {
        return Optional.ofNullable(answer)
                .filter(stored -> stored.startsWith(RETRYING))
                .map(stored -> "retrying after an error: " + stored.substring(RETRYING.length()));
    }

    /** Returns {@code answer} as it is shown to operators; null if there is nothing to report. */
    public @Nullable String message() {
        return retriedFailure().orElse(answer);
    }

    /** Returns a copy of this request with a new cluster file for the inactive side. */
    public MajorUpgrade with(String other) {
        return with(other, first, publisher, copy, end, moved, state, answer);
    }

    /**
     * Returns a copy of this request after the active side has created the replication slots for a
     * copy of the data.
     */
    public MajorUpgrade withCopySlots(String made, Lsn replayed) {
        return with(file, first, publisher, made, replayed, moved, state, answer);
    }

    /**
     * Returns a copy of this request after the sides have switched.
     *
     * @param left the cluster file of the previously active side
     * @param since the LSN from which the previously active side must replicate
     */
    public MajorUpgrade withSidesSwitched(String left, Lsn since, String reported) {
        return with(left, publisher, first, copy, since, !moved, State.EXCHANGED, reported);
    }

    private MajorUpgrade with(
            String otherFile,
            String otherPrimary,
            String serving,
            @Nullable String made,
            @Nullable Lsn replayed,
            boolean exchanged,
            State next,
            @Nullable String reported) {
        return new MajorUpgrade(
                id,
                author,
                asked,
                from,
                to,
                otherFile,
                otherPrimary,
                serving,
                made,
                replayed,
                exchanged,
                next,
                reported,
                agreed);
    }

    /** Returns the {@code major-upgrade} subcommand that performs the next switch. */
    public String switchCommand() {
        return moved ? "switchback" : "switchover";
    }

    /** Returns the major version of the active side. */
    public int activeVersion() {
        return moved ? to : from;
    }

    /** Returns a short description of the upgrade's progress for operators. */
    public String describe() {
        String last = answer == null ? "" : "; " + message();
        return switch (state) {
            case BUILDING ->
                    "PostgreSQL %d is active, and the servers for %d are being created%s"
                            .formatted(activeVersion(), inactiveVersion(), last);
            case FOLLOWING ->
                    "PostgreSQL %d is active, and %d replicates from it; %s%s"
                            .formatted(
                                    activeVersion(),
                                    inactiveVersion(),
                                    moved
                                            ? "run pgbaton major-upgrade switchback to return to the old version, or finish to remove it"
                                            : "run pgbaton major-upgrade switchover to activate the new version"
                                                    + (allowsSwitchback(from)
                                                            ? ""
                                                            : ", which cannot be undone"),
                                    last);
            case ASKED ->
                    "a switch to PostgreSQL %d has been requested".formatted(inactiveVersion());
            case EXCHANGED ->
                    "PostgreSQL %d is active, and %d is being %s%s"
                            .formatted(
                                    activeVersion(),
                                    inactiveVersion(),
                                    allowsSwitchback(from)
                                            ? "set up to replicate from it"
                                            : "disconnected",
                                    last);
            case LOST ->
                    "PostgreSQL %d is active, and the other version can no longer take over%s"
                            .formatted(activeVersion(), last);
            case REMOVING ->
                    "PostgreSQL %d is active, and the servers for %d are being removed%s"
                            .formatted(activeVersion(), inactiveVersion(), last);
            case OVER ->
                    "PostgreSQL %d is active; the upgrade has ended%s"
                            .formatted(activeVersion(), last);
        };
    }
}
