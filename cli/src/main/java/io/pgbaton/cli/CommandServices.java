package io.pgbaton.cli;

import io.pgbaton.cli.events.EventFeed;
import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.cluster.access.EtcdAccess;
import io.pgbaton.cluster.access.HttpAccess;
import io.pgbaton.cluster.domain.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.operations.apply.AdoptionPreview;
import io.pgbaton.operations.check.ClusterCheck;
import io.pgbaton.operations.status.MonitorReport;
import io.pgbaton.operations.upgrade.SideLook;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** What the commands reach outside of their process; a test puts something else in its place. */
public interface CommandServices {

    /** The wall clock, and how a command waits. */
    Clock clock();

    /** The store behind these members; closed by the caller. */
    Store store(List<String> endpoints, EtcdAccess access);

    /** What each of these monitors ({@code host:port}) sees, asked all at once. */
    Map<String, MonitorReport> observations(List<String> addresses, HttpAccess access);

    /** The events behind these brokers. */
    EventFeed events(Brokers brokers);

    /** Shows what the adoption of a new cluster would change. */
    AdoptionPreview adoption();

    /**
     * What a person types in answer to a question; empty where nobody sits at a terminal.
     *
     * @param question shown without a line's end
     */
    Optional<String> typed(String question);

    /** The same as {@link #typed}, and what is typed is not shown. */
    Optional<String> secret(String question);

    /** Looks at a cluster by a connection string. */
    ClusterCheck.Outcome check(ClusterCheck.Request request);

    /** Whether somebody sits at a terminal, and sees what is printed at once. */
    boolean terminal();

    /** How the side of a major upgrade that does not serve keeps up. */
    SideLook sides(ClusterSpec serving, MajorUpgrade order);

    /** Does something with a dialer for the logins of a user's connection string. */
    <T> T withDialer(Function<NodeDialer, T> work);

    /** Runs work with the dialer that the services use, for the roles of a cluster file. */
    <T> T withClusterDialer(Function<NodeDialer, T> work);

    /** The variables of this process. */
    Map<String, String> environment();

    /**
     * Waits.
     *
     * @throws Trouble when it is interrupted
     */
    default void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Trouble("interrupted", e);
        }
    }
}
