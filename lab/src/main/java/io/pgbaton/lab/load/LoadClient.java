package io.pgbaton.lab.load;

import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.Priority;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.postgresql.jdbc.PgStatement;

/**
 * A write load: several connections insert single rows with unique ids in autocommit mode, at a
 * constant total rate. A client reconnects immediately after an error. An insert with an unknown
 * outcome never counts as acknowledged.
 */
public final class LoadClient implements AutoCloseable {
    /** The table that the clients write into. */
    public static final String TABLE = "pgbaton_load";

    private static final Duration RECONNECT_DELAY = Duration.ofMillis(20);
    private static final Duration FIRST_WRITES = Duration.ofSeconds(20);

    private final Connector connector;
    private final long interval;
    private final Duration cancelAfter;
    private final AtomicLong nextId;
    private final AtomicLong failedStatements = new AtomicLong();
    private final AtomicLong failedConnects = new AtomicLong();
    private final ConcurrentHashMap<String, Integer> errors = new ConcurrentHashMap<>();
    private final List<Acknowledgements> acknowledged = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean stopping;

    private LoadClient(Connector connector, int connections, int perSecond, Duration cancelAfter) {
        this.connector = connector;
        this.cancelAfter = cancelAfter;
        this.interval = Duration.ofSeconds(1).toNanos() * connections / perSecond;
        // Ids must be unique across all loads on one cluster, because they share the table.
        this.nextId = new AtomicLong(System.currentTimeMillis() << 20);
    }

    /**
     * Creates the table if necessary, starts the clients, and waits until each has written.
     *
     * @param perSecond the total inserts per second over all connections
     */
    public static LoadClient start(Connector connector, int connections, int perSecond) {
        return start(connector, connections, perSecond, Duration.ZERO);
    }

    /** Starts clients whose driver cancels an insert after the given time, unless that is zero. */
    public static LoadClient start(
            Connector connector, int connections, int perSecond, Duration cancelAfter) {
        LoadClient client = new LoadClient(connector, connections, perSecond, cancelAfter);
        createTable(connector);
        long begin = System.nanoTime();
        for (int i = 0; i < connections; i++) {
            Acknowledgements ownAcknowledgements = new Acknowledgements();
            client.acknowledged.add(ownAcknowledgements);
            long first = begin + client.interval * i / connections;
            client.threads.add(
                    Thread.ofPlatform()
                            .daemon()
                            .name("load-" + (i + 1))
                            .start(() -> client.write(ownAcknowledgements, first)));
        }
        try {
            Await.until(
                    "the first writes of every client; errors so far: " + client.errors,
                    FIRST_WRITES,
                    () ->
                            client.acknowledged.stream()
                                    .allMatch(ownAcknowledgements ->
                                            ownAcknowledgements.count() > 2));
        } catch (LabFailure e) {
            client.close();
            throw e;
        }
        return client;
    }

    /** Returns the number of inserts acknowledged so far. */
    public long acknowledgedCount() {
        return acknowledged.stream().mapToLong(Acknowledgements::count).sum();
    }

    /**
     * Returns the clients' statistics.
     *
     * @param sinceNanos the {@link System#nanoTime} from which write gaps are measured
     */
    public LoadReport report(long sinceNanos) {
        long now = System.nanoTime();
        Duration worst = Duration.ZERO;
        for (Acknowledgements ownAcknowledgements : acknowledged) {
            Duration gap = Gap.longest(ownAcknowledgements.times(), sinceNanos, now);
            worst = gap.compareTo(worst) > 0 ? gap : worst;
        }
        long[] all =
                acknowledged.stream()
                        .flatMapToLong(
                                ownAcknowledgements -> LongStream.of(ownAcknowledgements.times()))
                        .toArray();
        return new LoadReport(
                threads.size(),
                all.length,
                failedStatements.get(),
                failedConnects.get(),
                Gap.longest(all, sinceNanos, now),
                worst,
                new TreeMap<>(errors));
    }

    /**
     * Returns the number of lost writes: acknowledged ids that a node does not have. Stop the
     * clients first.
     */
    public long missingOn(Connection node) throws SQLException {
        return lostOn(node).size();
    }

    /**
     * Returns the acknowledged ids that a node does not have, in ascending order. Stop the clients
     * first.
     */
    public List<Long> lostOn(Connection node) throws SQLException {
        return missing(node, acknowledgedIds());
    }

    /** Returns the ids acknowledged so far, in no particular order. */
    public long[] acknowledgedIds() {
        return acknowledged.stream()
                .flatMapToLong(ownAcknowledgements -> LongStream.of(ownAcknowledgements.ids()))
                .toArray();
    }

    /**
     * Returns those of the given ids that a node does not have, in ascending order. The ids may
     * come from any load.
     */
    public static List<Long> missing(Connection node, long[] acknowledgedIds) throws SQLException {
        Object[] ids = LongStream.of(acknowledgedIds).boxed().toArray();
        try (PreparedStatement select =
                node.prepareStatement(
                        "SELECT a.id FROM unnest(?::bigint[]) AS a(id)"
                                + " WHERE NOT EXISTS (SELECT FROM "
                                + TABLE
                                + " t WHERE t.id = a.id) ORDER BY a.id")) {
            select.setArray(1, node.createArrayOf("bigint", ids));
            List<Long> lost = new ArrayList<>();
            try (ResultSet row = select.executeQuery()) {
                while (row.next()) {
                    lost.add(row.getLong(1));
                }
            }
            return lost;
        }
    }

    /** Stops the clients and waits for their threads to exit. */
    public void stop() {
        stopping = true;
        threads.forEach(LockSupport::unpark);
        for (Thread thread : threads) {
            try {
                thread.join(Duration.ofSeconds(15));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    @Override
    public void close() {
        stop();
    }

    /** Creates the table, unless it exists. */
    public static void createTable(Connector connector) {
        try (Connection connection = connector.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE IF NOT EXISTS " + TABLE + " (id bigint PRIMARY KEY)");
        } catch (SQLException e) {
            throw new LabFailure(
                    "the load client cannot create its table: " + e.getMessage(),
                    "Check that the pool routes to a writable primary.",
                    e);
        }
    }

    private void write(Acknowledgements ownAcknowledgements, long first) {
        long due = first;
        while (!stopping) {
            try (Connection connection = connector.connect()) {
                due = writeOn(connection, ownAcknowledgements, due);
            } catch (SQLException e) {
                failedConnects.incrementAndGet();
                remember(e);
                LockSupport.parkNanos(RECONNECT_DELAY.toNanos());
            }
        }
    }

    /**
     * Writes until an error occurs. A failed insert is counted here, so that the caller sees only
     * connection failures.
     */
    private long writeOn(Connection connection, Acknowledgements ownAcknowledgements, long first) {
        long due = first;
        // Real clients have their own hosts and see a response at once, so raise the priority.
        // Logins take long and keep the normal one.
        Priority.AWAITED.take();
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO " + TABLE + " (id) VALUES (?)")) {
            insert.unwrap(PgStatement.class).setQueryTimeoutMs(cancelAfter.toMillis());
            while (!stopping) {
                long wait = due - System.nanoTime();
                if (wait > 0) {
                    LockSupport.parkNanos(wait);
                    continue;
                }
                // After a stall, continue at the normal rate instead of catching up.
                due = Math.max(due + interval, System.nanoTime());
                long id = nextId.getAndIncrement();
                insert.setLong(1, id);
                insert.executeUpdate();
                ownAcknowledgements.add(id, System.nanoTime());
            }
        } catch (SQLException e) {
            failedStatements.incrementAndGet();
            remember(e);
        } finally {
            Priority.USUAL.take();
        }
        return due;
    }

    private void remember(SQLException e) {
        String first = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        errors.merge(e.getSQLState() + " " + first, 1, Integer::sum);
    }
}
