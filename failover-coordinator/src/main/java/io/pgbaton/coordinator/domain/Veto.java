package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.alert.AlertKind;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The reasons why no standby is promoted. Each has a metric label and an anchor in
 * docs/reference/alerts.md.
 */
public enum Veto {
    ON_HOLD("the cluster is on hold", "pgbaton release"),
    NOT_AUTOMATIC("failover.mode is not automatic", "pgbaton failover --force --reason TEXT"),
    FLEET_BUDGET(
            "the failover waits for its turn, because many clusters have just failed over",
            "pgbaton failover --force --reason TEXT"),
    TOO_FEW_REVOKED(
            "too few voters could be revoked to prove that no acknowledged commit would be lost"),
    TOO_FEW_REACHABLE(
            "too few voters are reachable to prove that no acknowledged commit would be lost"),
    MONITOR_BLIND(
            "the monitor role lacks the privilege to see whether the voters still stream from the primary",
            "pgbaton failover --force --reason TEXT"),
    MAY_LOSE_COMMITS("commits did not wait for a standby, and a failover could lose them"),
    NO_CANDIDATE("no standby is eligible for promotion"),
    BEST_NOT_PROMOTABLE("the standby with the most WAL cannot be promoted"),
    CANDIDATE_LOST("the chosen candidate cannot be reached"),
    PROMOTION_SLOW("the candidate's promotion is still in progress"),
    WAITING_FOR_PRIMARY("no other standby could acknowledge the commits of a promoted one"),
    WAITING_FOR_REPLAY("a standby must first replay the WAL that it has received"),
    NOT_ADOPTABLE("the cluster cannot be adopted in its current state"),
    ETCD_BEHIND(
            "etcd has lost data that the nodes have on record, so there is no failover if the primary dies"),
    SITE_WAITS("the other site is unreachable, and may be the active one"),
    SWITCHOVER_REFUSED("the switchover cannot begin"),
    FAILOVER_REFUSED("the forced failover cannot begin"),
    SWITCHOVER_GIVEN_UP("the switchover was aborted");

    private final String text;
    private final @Nullable String command;

    Veto(String text) {
        this(text, null);
    }

    Veto(String text, @Nullable String command) {
        this.text = text;
        this.command = command;
    }

    /** Returns the reason as one clause for operators. */
    public String text() {
        return text;
    }

    /**
     * Returns the command with which an operator can start the failover, or empty if no command
     * overrides this veto. If there is a command, the failover waits only for the operator, and an
     * alert says so.
     */
    public Optional<String> command() {
        return Optional.ofNullable(command);
    }

    /** Returns the alert that fires if the refusal lasts or needs an operator. */
    public AlertKind alert() {
        return AlertKind.valueOf(name());
    }

    /** Returns the veto's name in metrics, events and documentation anchors. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
