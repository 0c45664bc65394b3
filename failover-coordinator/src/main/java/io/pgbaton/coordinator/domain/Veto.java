package io.pgbaton.coordinator.domain;

import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The reasons why no standby is promoted. Each has a metric label and an anchor in
 * docs/refusals.md.
 */
public enum Veto {
    ON_HOLD("the cluster is held", "pgbaton release"),
    NOT_AUTOMATIC("failover.mode is not automatic", "pgbaton failover --force --reason TEXT"),
    FLEET_BUDGET(
            "as many clusters as the fleet's budget allows were failed over just now: it may be our"
                    + " network",
            "pgbaton failover --force --reason TEXT"),
    TOO_FEW_REVOKED(
            "too few voters could be revoked to prove that no acknowledged commit is missed"),
    TOO_FEW_REACHABLE(
            "too few voters are reachable to prove that no acknowledged commit is missed"),
    MONITOR_BLIND(
            "the monitor's role may not read whether its voters still hear it",
            "pgbaton failover --force --reason TEXT"),
    MAY_LOSE_COMMITS("commits did not wait for a standby (n = 0), and too many may be missing"),
    NO_CANDIDATE("no node may be promoted"),
    BEST_NOT_PROMOTABLE("the most advanced node may not be promoted"),
    CANDIDATE_LOST("the chosen candidate cannot be reached"),
    NOT_ADOPTABLE("the cluster cannot be taken over as it is"),
    ETCD_BEHIND(
            "etcd has lost what the nodes have on record: if the primary dies, nobody takes over"),
    SITE_WAITS("the other site may serve, and cannot be asked"),
    SWITCHOVER_REFUSED("the switchover cannot begin"),
    FAILOVER_REFUSED("the failover that was ordered cannot begin"),
    SWITCHOVER_GIVEN_UP("the switchover was given up");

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

    /** Returns the veto's name in metrics, events and documentation anchors. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
