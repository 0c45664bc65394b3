package io.pgbaton.check;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.DrainPolicy;
import io.pgbaton.cluster.spec.Hosts;
import io.pgbaton.cluster.spec.Patroni;
import io.pgbaton.cluster.spec.Reads;
import io.pgbaton.cluster.spec.Regions;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.operations.readiness.AllowedDifferences;
import io.pgbaton.operations.readiness.ClientTimeouts;
import io.pgbaton.operations.readiness.DatabaseUsage;
import io.pgbaton.operations.readiness.ManagedBy;
import io.pgbaton.operations.readiness.NodeFitness;
import io.pgbaton.operations.readiness.NodeProfile;
import io.pgbaton.operations.readiness.Readiness;
import io.pgbaton.operations.readiness.ReadinessFinding;
import io.pgbaton.operations.readiness.StandbyComparison;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Applies the rules of {@link Readiness} to discovered servers, as if a cluster file had declared
 * them.
 */
final class ServerRules {

    private static final Path PLACEHOLDER_PATH = Path.of("/");

    private final DiscoveredCluster discovered;
    private final FailoverManager manager;
    private final Comparison comparison;

    /** The roles that the standbys use for replication. */
    private final SortedSet<String> roles = new TreeSet<>();

    /**
     * The parameters for comparing standbys with the primary.
     *
     * @param allowed the differences that the command line declares as intended
     */
    record Comparison(
            List<String> allowed, Function<DiscoveredCluster, DatabaseUsage.Source> usage) {

        /**
         * Returns a comparison that queries the primary's databases with the check's own login, if
         * a difference requires that.
         */
        static Comparison of(ReadOnlyQueries queries, List<String> allowed) {
            return new Comparison(
                    allowed,
                    discovered ->
                            (_, database) ->
                                    read(queries, discovered.primaries().getFirst(), database));
        }

        private static DatabaseUsage read(ReadOnlyQueries queries, Server primary, String database)
                throws NodeException {
            ReadOnlyQueries.Answer<DatabaseUsage> answer =
                    queries.queryServer(
                            primary.snapshot().address(),
                            database,
                            session -> DatabaseUsage.read(session, ReadOnlyQueries.TIMEOUT));
            DatabaseUsage usage = answer.value();
            if (usage == null) {
                throw Objects.requireNonNull(answer.failure());
            }
            return usage;
        }
    }

    ServerRules(DiscoveredCluster discovered, FailoverManager manager, Comparison comparison) {
        this.comparison = comparison;
        this.discovered = discovered;
        this.manager = manager;
        receivers().map(ServerSnapshot.Receiver::user).forEach(roles::add);
    }

    /** Builds a synthetic cluster spec with the values that the readiness rules need. */
    ClusterSpec spec() {
        String scope = manager.scope();
        String user = roles.isEmpty() ? "" : roles.first();
        ClusterSpec.Role placeholder = new ClusterSpec.Role("", PLACEHOLDER_PATH);
        String sslmode =
                receivers().map(ServerSnapshot.Receiver::sslmode).findFirst().orElse("prefer");
        return new ClusterSpec(
                "checked",
                scope == null ? ClusterSpec.Engine.STREAMING : ClusterSpec.Engine.PATRONI,
                discovered.servers().stream().map(this::node).toList(),
                new ClusterSpec.Credentials(
                        placeholder,
                        placeholder,
                        new ClusterSpec.Replication(
                                user, PLACEHOLDER_PATH, Map.of("sslmode", sslmode))),
                new ClusterSpec.Durability(0, Duration.ZERO, ClusterSpec.WhenShort.DEGRADE),
                new ClusterSpec.Failover(
                        ClusterSpec.Mode.ADVISE,
                        List.of(),
                        Duration.ZERO,
                        Duration.ZERO,
                        Duration.ZERO,
                        Duration.ZERO,
                        0),
                null,
                null,
                new ClusterSpec.Rejoin(ClusterSpec.Reclone.ASK),
                List.of(),
                scope == null ? null : new Patroni(scope, "/service"),
                null,
                Reads.DEFAULT,
                DrainPolicy.DEFAULT,
                null,
                List.of(),
                Collections.emptySortedMap(),
                Regions.NONE);
    }

    private ClusterSpec.Node node(Server server) {
        boolean promotable =
                manager.members().stream()
                        .noneMatch(member ->
                                member.name().equals(server.name()) && !member.promotable());
        NodeAddress address = server.snapshot().address();
        return new ClusterSpec.Node(
                server.name(), address.host(), address.port(), "default", 100, promotable);
    }

    /**
     * Applies the readiness rules, and records what they could not check.
     *
     * @param resolver resolves a host name to its address; returns empty if it has none
     */
    Readiness evaluate(Function<String, Optional<InetAddress>> resolver, Instant now, Notes notes) {
        boolean oneRole = roles.size() == 1 && !roles.first().isEmpty();
        Map<String, NodeFitness> nodes = new TreeMap<>();
        for (Server server : discovered.servers()) {
            NodeFitness fitness = server.snapshot().fitness();
            // Each server's pg_hba.conf was read for the replication role that it or its
            // standbys use.
            boolean forThatRole =
                    oneRole
                            && (server.snapshot().receiver() != null
                                    || server.snapshot().senders().stream()
                                            .anyMatch(ServerSnapshot.Sender::standby));
            nodes.put(
                    server.name(),
                    fitness.withAddressAndRules(
                            clientAddress(server, resolver), forThatRole ? fitness.hba() : null));
            if (!server.snapshot().filesRead()) {
                notes.unknown(
                        server.name(),
                        "whether it could restart with its current configuration files, which only a superuser can read");
            }
        }
        ManagedBy managedBy = manager.scope() == null ? ManagedBy.OTHERS : ManagedBy.PATRONI;
        Map<String, NodeProfile> profiles = new TreeMap<>();
        nodes.forEach((name, fitness) -> profiles.put(name, fitness.profile()));
        List<ReadinessFinding> timeouts = new ArrayList<>();
        nodes.forEach(
                (name, fitness) -> timeouts.addAll(ClientTimeouts.of(name, fitness.settings())));
        Readiness readiness =
                Readiness.of(managedBy, spec(), nodes, timeouts, now)
                        .and(
                                new StandbyComparison(
                                                managedBy,
                                                spec(),
                                                AllowedDifferences.ofCheck(comparison.allowed()),
                                                comparison.usage().apply(discovered))
                                        .of(profiles));
        readiness.unchecked().forEach(open -> notes.unknown(open.node(), open.text()));
        for (Server server : discovered.servers()) {
            String open = readiness.unknown().get(server.name());
            if (open != null && nodes.size() > 1) {
                notes.unknown(
                        server.name(),
                        Objects.requireNonNull(nodes.get(server.name())).hba() == null
                                ? unread(server)
                                : open);
            }
        }
        return readiness;
    }

    private static String unread(Server server) {
        return "whether its pg_hba.conf would let the other nodes stream from it after a failover, "
                + (server.snapshot().fitness().hba() == null
                        ? "because only a superuser can read that file"
                        : "because no single replication role could be determined: check the file manually");
    }

    /** Returns the client address that the server would have when it streams from another node. */
    private InetAddress clientAddress(
            Server server, Function<String, Optional<InetAddress>> resolver) {
        Streams.Flow stream = server.stream();
        String seen = stream == null ? null : stream.sender().address();
        InetAddress own = server.snapshot().fitness().address();
        if (seen != null && !Hosts.loopback(seen)) {
            return InetAddress.ofLiteral(seen);
        }
        // The address that its standbys use is on the replication network.
        return discovered
                .hostsUsedByStandbys(server)
                .findFirst()
                .or(() ->
                        own.isLoopbackAddress()
                                ? Optional.of(discovered.host(server))
                                : Optional.empty())
                .flatMap(resolver)
                .filter(found -> !found.isLoopbackAddress())
                .orElse(own);
    }

    private Stream<ServerSnapshot.Receiver> receivers() {
        return discovered.standbys().stream()
                .flatMap(standby -> Stream.ofNullable(standby.snapshot().receiver()));
    }
}
