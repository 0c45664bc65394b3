package io.pgbaton.lab.chaos;

import io.pgbaton.lab.chaos.history.History;
import io.pgbaton.lab.chaos.history.Route;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.Connector;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.IntStream;

/**
 * Clients that append to and read a few lists at a time, through the pool and directly, and record
 * each operation in the history. They reconnect after an error.
 */
final class AppendClients implements AutoCloseable {
    private static final int ACTIVE_LISTS = 8;
    private static final int APPENDS_PER_LIST = 40;
    private static final Duration THINK_TIME = Duration.ofMillis(80);
    private static final Duration RECONNECT_DELAY = Duration.ofMillis(100);
    private static final Duration TIMEOUT = Duration.ofSeconds(25);

    private final History history;
    private final int firstList;
    private final AtomicLong appends = new AtomicLong();
    private final List<AtomicInteger> answered = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean stopping;

    /**
     * Creates a group with no clients yet.
     *
     * @param firstList the first key of the range of lists reserved for these clients
     */
    AppendClients(History history, int firstList) {
        this.history = history;
        this.firstList = firstList;
    }

    /** Adds clients and starts them immediately. */
    void start(Route route, Connector connector, int count) {
        for (int i = 0; i < count; i++) {
            int client = threads.size() + 1;
            AtomicInteger own = new AtomicInteger();
            answered.add(own);
            threads.add(
                    Thread.ofPlatform()
                            .daemon()
                            .name("append-" + client)
                            .start(() -> run(client, route, connector, own)));
        }
    }

    /** Waits until each client has received the given number of additional responses. */
    void awaitAnswers(int more, Duration timeout) {
        awaitAnswers(responseCountsPlus(more), timeout);
    }

    /** Returns each client's current response count plus the given number. */
    List<Integer> responseCountsPlus(int more) {
        return answered.stream().map(count -> count.get() + more).toList();
    }

    /** Waits until each client's response count has reached its target. */
    void awaitAnswers(List<Integer> enough, Duration timeout) {
        Await.until(
                "every client to receive responses",
                timeout,
                () ->
                        IntStream.range(0, enough.size())
                                .allMatch(i -> answered.get(i).get() >= enough.get(i)));
    }

    /** Stops the clients. Operations still in progress have an unknown outcome. */
    void stop() {
        stopping = true;
        threads.forEach(LockSupport::unpark);
        Await.until(
                "the clients to stop", TIMEOUT, () -> threads.stream().noneMatch(Thread::isAlive));
    }

    @Override
    public void close() {
        try {
            stop();
        } catch (LabFailure e) {
            threads.forEach(Thread::interrupt);
        }
    }

    private void run(int client, Route route, Connector connector, AtomicInteger own) {
        RandomGenerator random =
                RandomGeneratorFactory.of("L64X128MixRandom").create(firstList * 31L + client);
        while (!stopping) {
            try (Connection connection = connector.connect()) {
                Lists lists = new Lists(connection, history, client, route);
                boolean connected = true;
                while (!stopping && connected) {
                    connected = sendRandomRequest(lists, random);
                    if (connected) {
                        own.incrementAndGet();
                        LockSupport.parkNanos(THINK_TIME.toNanos());
                    }
                }
            } catch (SQLException e) {
                // The connection attempt failed. Errors of operations are already in the history.
                LockSupport.parkNanos(RECONNECT_DELAY.toNanos());
            }
        }
    }

    private boolean sendRandomRequest(Lists lists, RandomGenerator random) {
        if (random.nextInt(10) < 6) {
            return lists.append(pick(random, appends.incrementAndGet()));
        }
        return lists.read(pick(random, appends.get()));
    }

    /** Picks one to three of the lists that are in use. */
    private List<Integer> pick(RandomGenerator random, long count) {
        int window =
                firstList + (int) (count / (ACTIVE_LISTS * APPENDS_PER_LIST / 2)) * ACTIVE_LISTS;
        return random.ints(window, window + ACTIVE_LISTS)
                .distinct()
                .limit(1 + random.nextInt(3))
                .sorted()
                .boxed()
                .toList();
    }
}
