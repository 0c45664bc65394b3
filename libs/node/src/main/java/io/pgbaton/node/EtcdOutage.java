package io.pgbaton.node;

import io.pgbaton.cluster.domain.LocalTopology;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.ServerFacts;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.cluster.domain.StartOverride;
import io.pgbaton.connect.node.ServerFactsQuery;
import io.pgbaton.operations.rejoin.StartWithoutEtcd;
import io.pgbaton.operations.rejoin.StartWithoutEtcd.Decision;
import io.pgbaton.operations.rejoin.StartWithoutEtcd.Result;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Collects what {@link StartWithoutEtcd} needs from the data directory and from the other nodes.
 */
record EtcdOutage(String node, DataDirectory directory, PostgresTools tools) {

    private static final int FACTS_COLUMNS = 7;

    private static final Duration QUERY_LIMIT = Duration.ofSeconds(10);

    /**
     * Returns whether the server may start, and reports why or why not.
     *
     * @param failure why etcd is unavailable
     */
    boolean mayStart(String failure, Instant now, Consumer<String> report) {
        Decision decision = decide();
        if (decision.result() == Result.ALLOWED) {
            report.accept("starts without etcd (%s): %s".formatted(failure, decision.why()));
            return true;
        }
        Optional<StartOverride> override =
                DataFiles.readAutoConf(directory.data())
                        .getJson(StartOverride.SETTING, StartOverride.class)
                        .filter(given ->
                                decision.result() == Result.UNPROVEN
                                        && given.appliesTo(node, directory.promise(), now));
        report.accept(
                override.map(given ->
                                "starts without etcd although %s, as %s has allowed: %s"
                                        .formatted(decision.why(), given.author(), given.reason()))
                        .orElse(
                                "is waiting: %s; it cannot start without etcd, because %s (docs/operate/etcd.md#while-etcd-is-down)"
                                        .formatted(failure, decision.why())));
        return override.isPresent();
    }

    /** Returns the decision that applies without an override. */
    Decision decide() {
        if (directory.empty() || directory.wasInterrupted()) {
            return new Decision(Result.FORBIDDEN, "it has no data, or its rejoin is unfinished");
        }
        AutoConf conf = DataFiles.readAutoConf(directory.data());
        Promise promise = directory.promise();
        boolean standby = directory.isStandby();
        return new StartWithoutEtcd(
                        new StartWithoutEtcd.Data(
                                node,
                                promise,
                                standby,
                                standby && !promise.equals(Promise.NONE)
                                        ? setting(conf, "primary_slot_name")
                                        : "",
                                standby
                                        ? StandbyNames.UNSATISFIABLE
                                        : new StandbyNames(
                                                setting(conf, "synchronous_standby_names")),
                                directory.hasSlotsOf(promise.epoch())),
                        conf.getJson(LocalTopology.SETTING, LocalTopology.class).orElse(null),
                        EtcdOutage::isOwnSocket,
                        this::query)
                .decide();
    }

    /**
     * Makes the node wait for etcd at each start, until the decider stores the topology on it
     * again.
     */
    static void requireEtcd(DataDirectory directory, String why) {
        AutoConf conf = DataFiles.readAutoConf(directory.data());
        String before = conf.text();
        conf.getJson(LocalTopology.SETTING, LocalTopology.class)
                .filter(known -> known.obstacle() == null)
                .ifPresent(known -> conf.setJson(LocalTopology.SETTING, known.withObstacle(why)));
        // An earlier override was given without knowledge of this obstacle.
        conf.remove(StartOverride.SETTING);
        if (!conf.text().equals(before)) {
            directory.requireStopped();
            DataFiles.replaceAutoConf(directory.data(), conf);
        }
    }

    /** An adoption leaves a setting in postgresql.conf if it already has the right value there. */
    private String setting(AutoConf conf, String name) {
        String value = conf.get(name);
        return value != null ? value : SeparateConfiguration.setting(name, directory.data(), tools);
    }

    /** Binds a socket, because the list of interfaces lacks most loopback addresses. */
    private static boolean isOwnSocket(String socket) {
        try (DatagramSocket _ =
                new DatagramSocket(0, InetAddress.ofLiteral(socket.split(" ", -1)[0]))) {
            return true;
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    private Map<String, ServerFacts> query(Map<String, LocalTopology.Address> nodes) {
        Map<String, ServerFacts> responses = new ConcurrentHashMap<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            nodes.forEach((name, address) ->
                    threads.execute(() ->
                            queryFacts(address).ifPresent(facts -> responses.put(name, facts))));
        }
        return responses;
    }

    private Optional<ServerFacts> queryFacts(LocalTopology.Address address) {
        return tools.select(ServerFactsQuery.SQL, address.conninfo(), QUERY_LIMIT)
                .map(row -> List.of(row.strip().split("\\|", -1)))
                .filter(columns -> columns.size() == FACTS_COLUMNS)
                .map(columns -> ServerFactsQuery.parse(columns, ""));
    }
}
