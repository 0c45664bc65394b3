package io.pgbaton.check;

import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.spec.InvalidSpec;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.operations.adoption.ServerVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cluster file generated for the servers that the check found. Performs no I/O.
 *
 * @param text the file, in the format that {@code pgbaton apply} reads; null if no valid file can
 *     be generated
 * @param next the remaining steps before the file can be used, or the reason why there is no file;
 *     one sentence each
 */
public record Draft(@Nullable String text, List<String> next) {

    private static final String FILE =
            """
            # Written by pgbaton check. All keys: docs/reference/cluster-file.md
            %sapiVersion: pgbaton.io/v1
            kind: Cluster
            metadata: { name: %s }
            spec:
            %s\
            """;

    private static final String MONITOR =
            "    monitor: { user: pgbaton_monitor, passwordFile: /etc/pgbaton/secrets/monitor }\n";

    private static final String STREAMING =
            """
              engine: streaming
              nodes:
            %s  credentials:
                control: { user: pgbaton, passwordFile: /etc/pgbaton/secrets/control }
            %s    replication: { user: pgbaton_repl, passFile: /etc/pgbaton/pgpass }
              durability: { synchronousStandbys: 1, whenShort: block }
              # In advise mode pgbaton only reports what it would do. Change the mode to automatic once you agree.
              failover: { mode: advise }
            """;

    private static final String PATRONI =
            """
              engine: patroni
              # Check the namespace against Patroni's configuration file; it cannot be detected.
              patroni: { scope: %s, namespace: /service }
              credentials:
            %s\
            """;

    /**
     * Generates a cluster file for the given servers.
     *
     * @param name the cluster's name; if null, Patroni's scope is used if it makes a valid name, or
     *     else {@code main}
     */
    static Draft of(DiscoveredCluster discovered, FailoverManager manager, @Nullable String name) {
        String scope = manager.scope();
        List<String> next = next(discovered, manager);
        String own =
                scope == null ? "" : scope.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        String text =
                FILE.formatted(
                        next.stream()
                                .map(step -> "# " + step.replaceAll("[^ -~]", "?") + "\n")
                                .collect(Collectors.joining()),
                        Json.write(
                                Objects.requireNonNullElse(
                                        name,
                                        own.matches("[a-z0-9](.{0,61}[a-z0-9])?") ? own : "main")),
                        scope == null
                                ? STREAMING.formatted(nodes(discovered, manager), MONITOR)
                                : PATRONI.formatted(Json.write(scope), MONITOR));
        try {
            ClusterSpecReader.read(text, "it");
            return new Draft(text, next);
        } catch (InvalidSpec e) {
            return new Draft(
                    null,
                    List.of(
                            String.valueOf(e.getMessage())
                                    .replaceAll("(?m)^it:[0-9]+: ", "")
                                    .replace("\n", "; ")));
        }
    }

    private static List<String> next(DiscoveredCluster discovered, FailoverManager manager) {
        List<String> next = new ArrayList<>();
        int oldest =
                discovered.servers().stream()
                        .mapToInt(server -> server.snapshot().major())
                        .min()
                        .orElseThrow();
        if (oldest < ServerVersion.OLDEST_MAJOR) {
            next.add(
                    "Upgrade first: pgbaton manages PostgreSQL %d or later, but this cluster runs %d."
                            .formatted(ServerVersion.OLDEST_MAJOR, oldest));
        } else if (manager.scope() == null) {
            discovered.servers().stream()
                    .flatMap(server ->
                            server
                                    .snapshot()
                                    .fitness()
                                    .settings()
                                    .version()
                                    .synchronousCommitFix()
                                    .stream())
                    .findFirst()
                    .ifPresent(fix ->
                            next.add(
                                    "Update first: pgbaton needs PostgreSQL %s or a later minor release."
                                            .formatted(fix)));
        }
        if (manager.scope() != null) {
            next.add("Create the monitor role, and add your pools: see docs/operate/patroni.md.");
        } else {
            discovered
                    .servers()
                    .getFirst()
                    .snapshot()
                    .fitness()
                    .settings()
                    .version()
                    .limitations()
                    .forEach(limitation -> next.add("Note that " + limitation + "."));
            if (manager.name() != null) {
                next.add(
                        "Only one failover manager may manage a cluster, and %s currently manages this one."
                                .formatted(manager.name()));
            }
            discovered
                    .loose()
                    .forEach(flow ->
                            next.add(
                                    "Add the standby %s, which could not be queried."
                                            .formatted(flow.sender().description())));
            if (discovered.servers().size() == 2) {
                next.add(
                        "Add a third node: with only two, commits block while either one is down.");
            }
            next.add(
                    "Create the roles, and add your pools: see docs/install/servers.md. Commits will wait for one standby.");
        }
        next.add("Then run pgbaton apply -f FILE --dry-run to see what would change.");
        return next;
    }

    private static String nodes(DiscoveredCluster discovered, FailoverManager manager) {
        StringBuilder nodes = new StringBuilder();
        for (Server server : discovered.servers()) {
            ServerSnapshot snapshot = server.snapshot();
            String host = discovered.host(server);
            boolean asReached = host.equals(snapshot.address().host());
            String name =
                    asReached || !server.name().equals(snapshot.address().node())
                            ? server.name()
                            : host;
            boolean never =
                    snapshot.delayed()
                            || manager.members().stream()
                                    .anyMatch(member ->
                                            member.name().equals(server.name())
                                                    && !member.promotable());
            nodes.append(
                    "    - { name: %s, host: %s, port: %d%s }\n"
                            .formatted(
                                    Json.write(
                                            name.replaceAll("[^A-Za-z0-9._-]+", "-")
                                                    .replaceFirst("^[._-]+", "")
                                                    .replaceFirst("^(.{42}).*", "$1")),
                                    Json.write(host),
                                    asReached ? snapshot.address().port() : snapshot.port(),
                                    never ? ", promotable: false" : ""));
        }
        return nodes.toString();
    }
}
