package io.pgbaton.lab.sites;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.Site;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.load.LoadReport;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.LongStream;

/**
 * A write load through the pools of one or both sites, with 2 connections and 40 inserts per second
 * at each.
 */
public final class SiteClients implements AutoCloseable {
    private static final int CONNECTIONS = 2;
    private static final int PER_SECOND = 40;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final List<LoadClient> loads = new ArrayList<>();

    private SiteClients() {}

    /** Starts the clients, and waits until each has written. */
    public static SiteClients at(Lab lab, Site... sites) {
        SiteClients clients = new SiteClients();
        try {
            for (Site site : sites) {
                clients.loads.add(
                        LoadClient.start(
                                () -> lab.sites().pgbouncer(site).connect(new Properties()),
                                CONNECTIONS,
                                PER_SECOND));
            }
            return clients;
        } catch (RuntimeException e) {
            clients.close();
            throw e;
        }
    }

    /** Waits until more writes were acknowledged through each pool. */
    public void awaitWrites() {
        for (LoadClient load : loads) {
            long enough = load.acknowledgedCount() + PER_SECOND / 2;
            Await.until(
                    () -> "clients to write: " + load.report(System.nanoTime()).errors(),
                    TIMEOUT,
                    Duration.ofMillis(10),
                    () -> load.acknowledgedCount() >= enough);
        }
    }

    /**
     * Returns the combined statistics, with write gaps measured from the given {@link
     * System#nanoTime}.
     */
    public LoadReport report(long sinceNanos) {
        return loads.stream()
                .map(load -> load.report(sinceNanos))
                .reduce(LoadReport::and)
                .orElseThrow();
    }

    /** Stops the clients, and returns the acknowledged ids that a node does not have. */
    public List<Long> lostOn(PostgresServer node) {
        stop();
        try (Connection connection = node.connect(Role.APP, "orders")) {
            return LoadClient.missing(
                    connection,
                    loads.stream()
                            .flatMapToLong(load -> LongStream.of(load.acknowledgedIds()))
                            .toArray());
        } catch (SQLException e) {
            throw new LabFailure(
                    "cannot read the clients' rows on %s: %s"
                            .formatted(node.name(), e.getMessage()),
                    "See the logs.",
                    e);
        }
    }

    /** Stops the clients and waits for their threads to exit. */
    public void stop() {
        loads.forEach(LoadClient::stop);
    }

    @Override
    public void close() {
        stop();
    }
}
