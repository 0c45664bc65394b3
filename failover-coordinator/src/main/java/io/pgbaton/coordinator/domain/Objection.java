package io.pgbaton.coordinator.domain;

/**
 * The reasons why a node cannot become the primary. If several apply, the first is reported: causes
 * that an operator can fix permanently come before those that may be temporary.
 */
enum Objection {
    OTHER_SYSTEM("is of another database system: %s"),
    NOT_DECLARED("is not in the cluster file"),
    NO_MEMBER("is no member that runs"),
    PRIMARY("is the primary"),
    NOT_PROMOTABLE("has promotable: false"),
    NO_FAILOVER("has the tag nofailover or a failover_priority of 0"),
    ABROAD("is in region %s, not in %s, which failover.region: same asks for"),
    NO_VOTER("is no voter"),
    NOT_SYNCHRONOUS("is no synchronous standby"),
    UNREACHABLE("is unreachable"),
    NOT_STANDBY("is not a standby"),
    GIVEN_UP("was chosen in the epoch that is open, and is given up"),
    NOT_REVOKED("was not revoked; may have acknowledged under %s"),
    NOT_STREAMING("does not stream through this epoch's slot"),
    NO_WALSENDER("is not among the primary's walsenders"),
    LAGGING("is %d bytes behind"),
    REPLAY_PAUSED("has its replay paused"),
    REPLAY_LAGGING("has %d bytes to replay"),
    NOT_READY("is not ready: %s"),
    DELAYED("applies WAL with a delay"),
    SUPERSEDED_BRANCH("has WAL of an abandoned candidate, which %s superseded in epoch %s"),
    UNKNOWN_BRANCH(
            "may lack commits that %s acknowledged in epoch %s: its WAL may be that of another abandoned candidate"),
    BEHIND("is behind %s: %s"),
    UNSEALED_PROMOTION("has a promotion in its log that was never sealed"),
    LACKS_FLUSHED("ends at %s, before what the old primary had flushed: %s"),
    OLDER("runs an older major version"),
    ONLY_VOTER("is the only voter: nobody else could acknowledge its commits yet"),
    ONLY_STANDBY(
            "could serve only once the old primary is copied from it, which rejoin.reclone: ask"
                    + " leaves to a person");

    private final String text;

    Objection(String text) {
        this.text = text;
    }

    /** Returns the reason as a clause for operators, to be placed after the node's name. */
    String text(Object... details) {
        return text.formatted(details);
    }
}
