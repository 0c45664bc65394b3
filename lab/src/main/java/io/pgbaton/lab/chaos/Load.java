package io.pgbaton.lab.chaos;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.chaos.history.History;
import io.pgbaton.lab.chaos.history.Route;
import io.pgbaton.lab.chaos.history.Violation;
import io.pgbaton.lab.chaos.history.Violation.Kind;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.Connector;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.load.LoadReport;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The client workload of one round: unique inserts and list appends, both through the pool and
 * directly on the primary, inserts that their driver cancels, and inserts on the cluster's
 * publisher.
 */
final class Load implements AutoCloseable {
    private static final int POOLED = 3;
    private static final int POOLED_PER_SECOND = 60;
    private static final int DIRECT_PER_SECOND = 20;
    private static final int APPEND_CLIENTS = 2;
    private static final int FIRST_RESPONSES = 3;

    /** The socket timeout in seconds, after which a client gives up and reconnects. */
    private static final String POOL_TIMEOUT_SECONDS = "20";

    private static final String DIRECT_TIMEOUT_SECONDS = "5";

    /** Shorter than any failover, so that a commit that waits for a standby is canceled. */
    private static final Duration CANCEL_AFTER = Duration.ofMillis(100);

    private final LoadClient pooled;
    private final LoadClient direct;
    private final LoadClient canceling;
    private final LoadClient published;
    private final AppendClients appends;

    private Load(
            LoadClient pooled,
            LoadClient direct,
            LoadClient canceling,
            LoadClient published,
            AppendClients appends) {
        this.pooled = pooled;
        this.direct = direct;
        this.canceling = canceling;
        this.published = published;
        this.appends = appends;
    }

    /**
     * Starts the clients, and waits until the inserting ones have been served.
     *
     * @param primary supplies the current primary according to the topology
     * @param firstList see {@link AppendClients}
     */
    static Load start(
            Lab lab,
            Supplier<String> primary,
            Publisher publisher,
            History history,
            int firstList) {
        Connector pool = () -> lab.pgbouncer().connect(withSocketTimeout(POOL_TIMEOUT_SECONDS));
        Connector straight =
                () ->
                        lab.node(primary.get())
                                .connect(
                                        Role.APP,
                                        "orders",
                                        withSocketTimeout(DIRECT_TIMEOUT_SECONDS));
        try (Connection connection = pool.connect()) {
            Lists.makeTable(connection);
        } catch (SQLException e) {
            throw new LabFailure(
                    "the pool does not route to a writable primary: " + e.getMessage(),
                    "See PgBouncer's log.",
                    e);
        }
        // The append clients start in the background, while this thread waits for the others.
        AppendClients appends = new AppendClients(history, firstList);
        appends.start(Route.POOL, pool, APPEND_CLIENTS);
        appends.start(Route.DIRECT, straight, APPEND_CLIENTS);
        List<LoadClient> started = new ArrayList<>();
        try {
            started.add(LoadClient.start(pool, POOLED, POOLED_PER_SECOND));
            started.add(LoadClient.start(straight, 1, DIRECT_PER_SECOND));
            started.add(LoadClient.start(straight, 1, DIRECT_PER_SECOND, CANCEL_AFTER));
            started.add(LoadClient.start(publisher::connect, 1, DIRECT_PER_SECOND));
            return new Load(
                    started.get(0), started.get(1), started.get(2), started.get(3), appends);
        } catch (LabFailure e) {
            started.forEach(LoadClient::close);
            appends.close();
            throw e;
        }
    }

    /**
     * Waits until the append clients have received responses. The inserting clients already have
     * when {@link #start} returns.
     */
    void awaitBegin(Duration timeout) {
        appends.awaitAnswers(FIRST_RESPONSES, timeout);
    }

    /** Waits until all clients have completed several more operations. */
    void awaitService(Duration timeout) {
        List<Integer> answers = appends.responseCountsPlus(FIRST_RESPONSES);
        long pool = pooled.acknowledgedCount() + POOLED_PER_SECOND / 4;
        long straight = direct.acknowledgedCount() + DIRECT_PER_SECOND / 4;
        Await.until(
                "the clients of the pool to be served",
                timeout,
                () -> pooled.acknowledgedCount() >= pool);
        Await.until(
                "the clients that connect directly to be served",
                timeout,
                () -> direct.acknowledgedCount() >= straight);
        appends.awaitAnswers(answers, timeout);
    }

    /** Returns whether the pool's clients have been served within the last second. */
    boolean served() {
        Duration second = Duration.ofSeconds(1);
        LoadReport report = pooled.report(System.nanoTime() - second.toNanos());
        return report.writeGap().compareTo(second) < 0;
    }

    /**
     * Returns the statistics of the clients that insert through the pool, since the given {@code
     * System.nanoTime()}.
     */
    LoadReport pooled(long sinceNanos) {
        return pooled.report(sinceNanos);
    }

    /**
     * Returns the statistics of the clients that insert directly, since the given {@code
     * System.nanoTime()}.
     */
    LoadReport direct(long sinceNanos) {
        return direct.report(sinceNanos);
    }

    /** Returns the ids of all acknowledged inserts. Call this after closing. */
    long[] acknowledgedIds() {
        return inserting()
                .flatMapToLong(client -> LongStream.of(client.acknowledgedIds()))
                .toArray();
    }

    /**
     * Returns a violation for each acknowledged insert that the primary lacks, after waiting for
     * the subscription to apply the last one. Call this after closing.
     */
    List<Violation> lostInserts(Connection primary, Duration timeout) throws SQLException {
        List<Violation> found = new ArrayList<>();
        addLost(found, Kind.LOST_INSERT, pooled.lostOn(primary));
        addLost(found, Kind.LOST_INSERT, direct.lostOn(primary));
        addLost(found, Kind.LOST_CANCELED_INSERT, canceling.lostOn(primary));
        long[] last = {LongStream.of(published.acknowledgedIds()).max().orElseThrow()};
        try {
            Await.until("the subscription to catch up", timeout, () -> has(primary, last));
            addLost(found, Kind.LOST_SUBSCRIBED_ROW, published.lostOn(primary));
        } catch (LabFailure e) {
            found.add(new Violation(Kind.NOT_HEALED, e.what()));
        }
        return found;
    }

    private static void addLost(List<Violation> found, Kind kind, List<Long> ids) {
        ids.forEach(id -> found.add(new Violation(kind, "id " + id)));
    }

    private static boolean has(Connection node, long[] ids) {
        try {
            return LoadClient.missing(node, ids).isEmpty();
        } catch (SQLException e) {
            throw new LabFailure(
                    "the primary cannot be read: " + e.getMessage(), "See its log.", e);
        }
    }

    private Stream<LoadClient> inserting() {
        return Stream.of(pooled, direct, canceling, published);
    }

    /** Stops all clients. */
    @Override
    public void close() {
        inserting().forEach(LoadClient::close);
        appends.close();
    }

    private static Properties withSocketTimeout(String seconds) {
        Properties properties = new Properties();
        properties.setProperty("socketTimeout", seconds);
        return properties;
    }
}
