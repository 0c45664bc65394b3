package io.pgbaton.cli;

import io.pgbaton.check.ClusterCheck;
import io.pgbaton.cli.events.EventFeed;
import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.cluster.access.EtcdAccess;
import io.pgbaton.cluster.access.HttpAccess;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.operations.apply.AdoptionPreview;
import io.pgbaton.operations.status.MonitorReport;
import io.pgbaton.operations.upgrade.InactiveSideStatus;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The external systems that the commands use: etcd, Kafka, servers, the clock and the terminal.
 * Tests substitute fakes.
 */
public interface CommandServices {

    /** Returns the wall clock. */
    Clock clock();

    /** Connects to etcd at these endpoints. The caller closes the returned store. */
    Store store(List<String> endpoints, EtcdAccess access);

    /**
     * Creates etcd's users for administrators and for a cluster's gateways, and enables
     * authentication.
     *
     * @param store a result of {@link #store}
     */
    void createEtcdUsers(Store store, List<String> administrators, String cluster);

    /**
     * Queries these health-monitors ({@code host:port}) concurrently and returns their
     * observations.
     */
    Map<String, MonitorReport> observations(List<String> addresses, HttpAccess access);

    /** Returns a feed that reads events from these Kafka brokers. */
    EventFeed events(Brokers brokers);

    /** Returns the service that previews what the adoption of a new cluster would change. */
    AdoptionPreview adoption();

    /**
     * Prompts the user and returns the answer, or empty if there is no terminal.
     *
     * @param question the prompt, printed without a line break
     */
    Optional<String> prompt(String question);

    /** Prompts like {@link #prompt}, but does not echo the input. */
    Optional<String> promptSecret(String question);

    /** Runs the checks of {@code pgbaton check} on the cluster that a connection string names. */
    ClusterCheck.Outcome check(ClusterCheck.Request request);

    /** Returns whether the command runs in an interactive terminal. */
    boolean isInteractive();

    /** Queries the servers for the replication status of the inactive side of a major upgrade. */
    InactiveSideStatus queryInactiveSide(ClusterSpec serving, MajorUpgrade upgrade);

    /** Runs work with a dialer that logs in with a user-supplied connection string. */
    <T> T withDialer(Function<NodeDialer, T> work);

    /** Runs work with the dialer that the services use, for the roles of a cluster file. */
    <T> T withClusterDialer(Function<NodeDialer, T> work);

    /** Returns the environment variables of this process. */
    Map<String, String> environment();

    /**
     * Sleeps for the given time.
     *
     * @throws CommandException if the thread is interrupted
     */
    default void sleep(long millis) {
        if (!Wait.sleep(Duration.ofMillis(millis))) {
            throw new CommandException("interrupted");
        }
    }
}
