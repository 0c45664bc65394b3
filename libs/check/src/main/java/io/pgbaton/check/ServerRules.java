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

    private static final Path NOWHERE = Path.of("/");

    private final DiscoveredCluster lineup;
    private final FailoverManager lead;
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
        static Comparison of(ReadOnlyQueries visits, List<String> allowed) {
            return new Comparison(
                    allowed,
                    lineup ->
                            (_, database) -> read(visits, lineup.primaries().getFirst(), database));
        }

        private static DatabaseUsage read(ReadOnlyQueries visits, Server primary, String database)
                throws NodeException {
            ReadOnlyQueries.Answer<DatabaseUsage> answer =
                    visits.queryServer(
                            primary.sight().address(),
                            database,
                            session -> DatabaseUsage.read(session, ReadOnlyQueries.PATIENCE));
            DatabaseUsage usage = answer.value();
            if (usage == null) {
                throw Objects.requireNonNull(answer.failure());
            }
            return usage;
        }
    }

    ServerRules(DiscoveredCluster lineup, FailoverManager lead, Comparison comparison) {
        this.comparison = comparison;
        this.lineup = lineup;
        this.lead = lead;
        receivers().map(ServerSnapshot.Receiver::user).forEach(roles::add);
    }

    /** Builds a synthetic cluster spec with the values that the readiness rules need. */
    ClusterSpec spec() {
        String scope = lead.scope();
        String user = roles.isEmpty() ? "" : roles.first();
        ClusterSpec.Role nobody = new ClusterSpec.Role("", NOWHERE);
        String sslmode =
                receivers().map(ServerSnapshot.Receiver::sslmode).findFirst().orElse("prefer");
        return new ClusterSpec(
                "checked",
                scope == null ? ClusterSpec.Engine.STREAMING : ClusterSpec.Engine.PATRONI,
                lineup.servers().stream().map(this::node).toList(),
                new ClusterSpec.Credentials(
                        nobody,
                        nobody,
                        new ClusterSpec.Replication(user, NOWHERE, Map.of("sslmode", sslmode))),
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
                lead.members().stream()
                        .noneMatch(
                                member ->
                                        member.name().equals(server.name())
                                                && !member.promotable());
        NodeAddress address = server.sight().address();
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
        for (Server server : lineup.servers()) {
            NodeFitness fitness = server.sight().fitness();
            // Each server's pg_hba.conf was read for the replication role that it or its
            // standbys use.
            boolean forThatRole =
                    oneRole
                            && (server.sight().receiver() != null
                                    || server.sight().senders().stream()
                                            .anyMatch(ServerSnapshot.Sender::standby));
            nodes.put(
                    server.name(),
                    fitness.withAddressAndRules(
                            clientAddress(server, resolver), forThatRole ? fitness.hba() : null));
            if (!server.sight().filesRead()) {
                notes.unknown(
                        server.name(),
                        "whether it could restart with its current configuration files, which only a superuser can read");
            }
        }
        ManagedBy keeper = lead.scope() == null ? ManagedBy.OTHERS : ManagedBy.PATRONI;
        Map<String, NodeProfile> profiles = new TreeMap<>();
        nodes.forEach((name, fitness) -> profiles.put(name, fitness.profile()));
        List<ReadinessFinding> timeouts = new ArrayList<>();
        nodes.forEach(
                (name, fitness) -> timeouts.addAll(ClientTimeouts.of(name, fitness.settings())));
        Readiness readiness =
                Readiness.of(keeper, spec(), nodes, timeouts, now)
                        .and(
                                new StandbyComparison(
                                                keeper,
                                                spec(),
                                                AllowedDifferences.ofCheck(comparison.allowed()),
                                                comparison.usage().apply(lineup))
                                        .of(profiles));
        readiness.unchecked().forEach(open -> notes.unknown(open.node(), open.text()));
        for (Server server : lineup.servers()) {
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
                + (server.sight().fitness().hba() == null
                        ? "because only a superuser can read that file"
                        : "because no single replication role could be determined: check the file manually");
    }

    /** Returns the client address that the server would have when it streams from another node. */
    private InetAddress clientAddress(
            Server server, Function<String, Optional<InetAddress>> resolver) {
        Streams.Flow stream = server.stream();
        String seen = stream == null ? null : stream.sender().address();
        InetAddress own = server.sight().fitness().address();
        if (seen != null && !Hosts.loopback(seen)) {
            return InetAddress.ofLiteral(seen);
        }
        // The address that its standbys use is on the replication network.
        return lineup.hostsUsedByStandbys(server)
                .findFirst()
                .or(
                        () ->
                                own.isLoopbackAddress()
                                        ? Optional.of(lineup.host(server))
                                        : Optional.empty())
                .flatMap(resolver)
                .filter(found -> !found.isLoopbackAddress())
                .orElse(own);
    }

    private Stream<ServerSnapshot.Receiver> receivers() {
        return lineup.standbys().stream()
                .flatMap(standby -> Stream.ofNullable(standby.sight().receiver()));
    }
}
