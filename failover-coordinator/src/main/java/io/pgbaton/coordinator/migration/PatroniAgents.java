package io.pgbaton.coordinator.migration;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Patroni;
import io.pgbaton.coordinator.context.BackgroundTasks;
import io.pgbaton.coordinator.migration.MigrationState.Agent;
import io.pgbaton.coordinator.recovery.host.HostCommand;
import io.pgbaton.coordinator.recovery.host.PermittedPrograms;
import io.pgbaton.operations.patroni.PatroniMember;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Probes, stops and starts Patroni's agents. Commands run in the background, and their exit status
 * is never taken as proof.
 */
final class PatroniAgents {

    private static final int CONNECT_MILLIS = 500;

    /** The time that an agent gets to start or stop before its command is repeated. */
    private static final Duration REPEAT_INTERVAL = Duration.ofSeconds(10);

    private final BackgroundTasks tasks;
    private final PermittedPrograms permitted;
    private final Set<String> stopping = ConcurrentHashMap.newKeySet();
    private final Map<String, String> failures = new ConcurrentHashMap<>();

    PatroniAgents(BackgroundTasks tasks, PermittedPrograms permitted) {
        this.permitted = permitted;
        this.tasks = tasks;
    }

    /**
     * Returns an agent's state. An agent has stopped if its key has expired or its API refuses
     * connections.
     */
    static Agent probe(PatroniKeys keys, String node) {
        PatroniMember member = keys.state().members().get(node);
        if (member == null || refusesConnections(member.api())) {
            return Agent.STOPPED;
        }
        return keys.member(node).path("pause").asBoolean() ? Agent.PAUSED : Agent.ACTIVE;
    }

    private static boolean refusesConnections(ServerAddress api) {
        int defaultPort = api.scheme().equals("https") ? 443 : 80;
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(api.host(), api.port() < 0 ? defaultPort : api.port()),
                    CONNECT_MILLIS);
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    /**
     * Returns the nodes with a running stop command, whose effect on PostgreSQL is not known yet.
     */
    Set<String> stopping() {
        return Set.copyOf(stopping);
    }

    /**
     * Stops the first agent of the step, and returns the status or the instructions for the
     * operator.
     */
    String stop(Patroni patroni, ClusterSpec nodes, MigrationPlan.Step step) {
        ClusterSpec.Command command = patroni.stop();
        return command == null
                ? "stop Patroni on %s, in this order, and keep it from starting again: systemctl disable --now patroni; systemctl mask patroni"
                        .formatted(String.join(", ", step.nodes()))
                : step.text() + run("stop", command, nodes.nodeOrThrow(step.nodes().getFirst()));
    }

    /**
     * Starts all agents of the step, and returns the status or the instructions for the operator.
     */
    String start(Patroni patroni, ClusterSpec nodes, MigrationPlan.Step step) {
        ClusterSpec.Command command = patroni.start();
        if (command == null) {
            return "start Patroni on %s: systemctl unmask patroni; systemctl start patroni"
                    .formatted(String.join(", ", step.nodes()));
        }
        StringBuilder status = new StringBuilder(step.text());
        step.nodes().forEach(node -> status.append(run("start", command, nodes.nodeOrThrow(node))));
        return status.toString();
    }

    /**
     * Starts the command if it is due, and returns a clause about its last failure, or an empty
     * string.
     */
    private String run(String verb, ClusterSpec.Command command, ClusterSpec.Node node) {
        String task = verb + " " + node.name();
        tasks.runInBackground(
                task,
                REPEAT_INTERVAL,
                () -> {
                    if (verb.equals("stop")) {
                        stopping.add(node.name());
                    }
                    try {
                        failures.put(
                                task,
                                new HostCommand(command, node, permitted)
                                        .run()
                                        .failureReason()
                                        .map(why ->
                                                "; spec.patroni.%s for %s failed (%s), so %1$s that agent manually"
                                                        .formatted(verb, node.name(), why))
                                        .orElse(""));
                    } finally {
                        if (verb.equals("stop")) {
                            stopping.remove(node.name());
                        }
                    }
                });
        return failures.getOrDefault(task, "");
    }
}
