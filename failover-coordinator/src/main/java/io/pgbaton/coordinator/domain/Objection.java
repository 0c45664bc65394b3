package io.pgbaton.coordinator.domain;

/**
 * The reasons why a node cannot become the primary. If several apply, the first is reported: causes
 * that an operator can fix permanently come before those that may be temporary.
 */
enum Objection {
    OTHER_SYSTEM("has a different system identifier: %s"),
    NOT_DECLARED("is not in the cluster file"),
    NO_MEMBER("is not a running Patroni member"),
    PRIMARY("is the primary"),
    NOT_PROMOTABLE("has promotable: false"),
    NO_FAILOVER("has the tag nofailover or a failover_priority of 0"),
    ABROAD("is in region %s, but failover.region: same requires %s"),
    NO_VOTER("is not a voter"),
    NOT_SYNCHRONOUS("is not a synchronous standby"),
    UNREACHABLE("is unreachable"),
    NOT_STANDBY("is not a standby"),
    GIVEN_UP("is the candidate of the open epoch, which is being abandoned"),
    NOT_REVOKED("was not revoked, and may have acknowledged commits under the quorum rule of %s"),
    NOT_STREAMING("does not stream through this epoch's replication slot"),
    NO_WALSENDER("is not among the primary's walsenders"),
    LAGGING("is %d bytes behind"),
    REPLAY_PAUSED("has its replay paused"),
    REPLAY_LAGGING("has %d bytes of WAL to replay"),
    NOT_READY("is not ready: %s"),
    DELAYED("applies WAL with a delay"),
    SUPERSEDED_BRANCH("has WAL of an abandoned candidate, which %s superseded in epoch %s"),
    UNKNOWN_BRANCH(
            "may lack commits that %s acknowledged in epoch %s: its WAL may be that of another abandoned candidate"),
    BEHIND("is behind %s: %s"),
    UNSEALED_PROMOTION("has a promotion in its WAL that was never sealed"),
    LACKS_FLUSHED("has WAL only up to %s, but the old primary had flushed up to %s"),
    OLDER("runs an older major version"),
    ONLY_VOTER("is the only voter: no other standby could acknowledge its commits yet"),
    ONLY_STANDBY(
            "could serve clients only after the old primary is re-cloned from it, which requires an"
                    + " operator because of rejoin.reclone: ask");

    private final String text;

    Objection(String text) {
        this.text = text;
    }

    /** Returns the reason as a clause for operators, to be placed after the node's name. */
    String text(Object... details) {
        return text.formatted(details);
    }
}
