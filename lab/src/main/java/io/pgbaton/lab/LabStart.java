package io.pgbaton.lab;

import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.HostGroups;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.Launch;
import io.pgbaton.lab.host.Priority;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.host.ServerProcess;
import io.pgbaton.lab.server.Endpoints;
import io.pgbaton.lab.server.EqualPriorities;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.S3Server;
import io.pgbaton.lab.server.Server;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Starts servers in parallel, and polls each until it is ready.
 *
 * <ol>
 *   <li>All ports are checked to be free before anything starts.
 *   <li>The infrastructure servers (PostgreSQL, etcd, Kafka, PgBouncer) start together, except that
 *       standbys wait until the first primary has this run's passwords. They would otherwise retry
 *       their login ten times a second in the real-time class, and leave no CPU for setting them.
 *   <li>pgbaton's services start when the infrastructure servers are ready.
 * </ol>
 */
final class LabStart {
    private static final Duration STREAMS = Duration.ofSeconds(30);
    private static final Duration ARRIVAL_TIMEOUT = Duration.ofSeconds(30);
    private static final int LOG_LINES_SHOWN = 12;

    private static final Duration SERVER_POLL_INTERVAL = Duration.ofMillis(25);

    /**
     * The poll interval for services. JVMs take seconds to start, and polling competes with them
     * for CPU.
     */
    private static final Duration SERVICE_POLL_INTERVAL = Duration.ofMillis(200);

    private final RunFolder run;
    private final ServerProcess processes;

    /**
     * Spawning a server takes the read lock, so that many can start at once. Stopping takes the
     * write lock.
     */
    private final ReadWriteLock spawning = new ReentrantReadWriteLock();

    /**
     * The final scheduling priority of each ready server that has not received it yet, by process
     * id.
     */
    private final Map<Long, Priority> unranked = new ConcurrentHashMap<>();

    private volatile boolean stopped;
    private volatile boolean underWay;

    LabStart(RunFolder run, ServerProcess processes) {
        this.run = run;
        this.processes = processes;
    }

    void everything(LabServers servers, HostGroups groups, Consumer<String> progress) {
        underWay = true;
        List<Server> all = servers.all();
        all.forEach(LabStart::requireFreePorts);
        groups.supervisors().create();
        spawn(
                "the process that holds the network namespace",
                () -> processes.startNetworkHolder(run.log("network")),
                () -> groups.network().populated());
        List<Server> foundations = all.stream().filter(Server::isInfrastructure).toList();
        List<Server> services = all.stream().filter(server -> !server.isInfrastructure()).toList();
        startInParallel(foundations, progress);
        awaitStreams(servers.postgres());
        startInParallel(services, progress);
        underWay = false;
    }

    /** Starts the servers of an additional cluster, whose first node is its primary. */
    void startAdditionalCluster(List<PostgresServer> nodes, List<Server> pools) {
        nodes.forEach(LabStart::requireFreePorts);
        startInParallel(List.copyOf(nodes), text -> {});
        awaitStreams(nodes);
        startInParallel(pools, text -> {});
    }

    /** Starts a server that ran before. */
    void restart(Server server) {
        launch(server);
    }

    /**
     * Gives the ready servers their final scheduling priority. This is deferred because a service
     * that has priority over its own JIT compiler threads stays slow, and takes CPU from all other
     * processes.
     */
    void rank() {
        for (Long pid : List.copyOf(unranked.keySet())) {
            Priority priority = unranked.remove(pid);
            if (priority != null) {
                priority.settled(pid);
            }
        }
    }

    /**
     * Prevents further servers from starting. Returns whether the lab's startup was still in
     * progress or had failed.
     */
    boolean stop() {
        spawning.writeLock().lock();
        try {
            stopped = true;
            return underWay;
        } finally {
            spawning.writeLock().unlock();
        }
    }

    private void startInParallel(List<Server> servers, Consumer<String> progress) {
        long begin = System.nanoTime();
        CountDownLatch passwords =
                new CountDownLatch((int) servers.stream().filter(LabStart::isFirstPrimary).count());
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> futures = new ArrayList<>();
            for (Server server : servers) {
                futures.add(
                        threads.submit(() -> {
                            first(server, passwords);
                            progress.accept(
                                    "%-14s ready after %.1f s"
                                            .formatted(
                                                    server.name(),
                                                    (System.nanoTime() - begin) / 1e9));
                            return server;
                        }));
            }
            try {
                for (Future<?> future : futures) {
                    future.get();
                }
            } catch (ExecutionException e) {
                stop();
                threads.shutdownNow();
                throw e.getCause() instanceof RuntimeException reported
                        ? reported
                        : new IllegalStateException(e.getCause());
            } catch (InterruptedException e) {
                stop();
                threads.shutdownNow();
                Thread.currentThread().interrupt();
                throw new LabFailure("interrupted while starting", "Run it again.", e);
            }
        }
    }

    private static boolean isFirstPrimary(Server server) {
        return server instanceof PostgresServer node && node.upstream().isEmpty();
    }

    private void first(Server server, CountDownLatch passwords) throws InterruptedException {
        requireGoingOn();
        server.prepare();
        if (server instanceof PostgresServer node && isFirstPrimary(node)) {
            launch(node);
            node.setPasswords();
            passwords.countDown();
            return;
        }
        // Patroni retries slowly, and needs longer to start.
        if (server instanceof PostgresServer standby && standby.patroni() == null) {
            passwords.await();
        }
        launch(server);
        if (server instanceof S3Server s3) {
            s3.makeBucket();
        }
    }

    private void launch(Server server) {
        Path log = run.log(server.name());
        EqualPriorities equal = new EqualPriorities(run);
        Launch usual = server.launch();
        Launch launch = usual.with(equal.priority(usual.priority()));
        Process process =
                spawn(
                        server.name(),
                        () -> processes.start(server.name(), server.host(), launch, log),
                        () -> processes.pid(server.name(), server.host()).isPresent());
        Await.until(
                server.name() + " to be ready (log: " + RunFolder.seenFromOutside(log) + ")",
                server.startTimeout(),
                server.isInfrastructure() ? SERVER_POLL_INTERVAL : SERVICE_POLL_INTERVAL,
                () -> {
                    if (!process.isAlive()) {
                        // pgbaton may restart a returning old primary before it was seen to be
                        // ready.
                        if (server instanceof PostgresServer && process.exitValue() == 0) {
                            return true;
                        }
                        throw died(server, log);
                    }
                    return stopped || server.ready();
                });
        processes
                .pid(server.name(), server.host())
                .filter(_ -> !equal.enabled())
                .ifPresent(pid -> unranked.put(pid, launch.priority()));
    }

    /**
     * Spawns a process, unless {@link #stop} has returned. Every process spawned earlier is in its
     * group by then, and so is killed with the others.
     */
    private Process spawn(String name, Supplier<Process> start, BooleanSupplier arrived) {
        spawning.readLock().lock();
        try {
            requireGoingOn();
            Process process = start.get();
            Await.until(
                    name + " to be in its process group",
                    ARRIVAL_TIMEOUT,
                    Duration.ofMillis(5),
                    () -> !process.isAlive() || arrived.getAsBoolean());
            return process;
        } finally {
            spawning.readLock().unlock();
        }
    }

    private void requireGoingOn() {
        if (stopped) {
            throw new LabFailure("the lab is shutting down", "Start it again.");
        }
    }

    private static void awaitStreams(List<PostgresServer> nodes) {
        if (nodes.size() < 2) {
            return;
        }
        ClusterInspector inspector = new ClusterInspector(nodes);
        Await.until(
                "the standbys to stream from " + nodes.getFirst().name(),
                STREAMS,
                Duration.ofMillis(25),
                () -> inspector.streamingFrom(nodes.getFirst()) == nodes.size() - 1);
    }

    private static void requireFreePorts(Server server) {
        for (InetSocketAddress address : server.addresses()) {
            if (!Endpoints.free(address)) {
                throw new LabFailure(
                        "%s cannot listen on %s:%d: the port is occupied"
                                .formatted(
                                        server.name(), address.getHostString(), address.getPort()),
                        "Find the process that uses it: ss -ltnp 'sport = :"
                                + address.getPort()
                                + "'. Only as root, and without --no-netns, does the lab have its own network namespace.");
            }
        }
    }

    private static LabFailure died(Server server, Path log) {
        String message;
        try {
            List<String> lines = Files.readAllLines(log);
            message =
                    String.join(
                            "\n",
                            lines.subList(
                                    Math.max(0, lines.size() - LOG_LINES_SHOWN), lines.size()));
        } catch (IOException e) {
            message = "(its log cannot be read: " + e.getMessage() + ")";
        }
        return new LabFailure(
                server.name() + " exited during startup",
                "End of its log:\n" + message + "\nFull log: " + RunFolder.seenFromOutside(log));
    }
}
