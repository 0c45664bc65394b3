package io.pgbaton.check;

import io.pgbaton.cluster.access.ConnectionString;
import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.Addresses;
import io.pgbaton.connect.node.ConnectionStringLogin;
import io.pgbaton.connect.node.NodeDialer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks a cluster that is run by any failover manager or none, for {@code pgbaton check}. Changes
 * nothing.
 */
public final class ClusterCheck {

    private static final Duration RESOLVE_TIMEOUT = Duration.ofSeconds(2);

    private ClusterCheck() {}

    /**
     * The parameters of a check.
     *
     * @param name the cluster's name in the generated cluster file; null to choose one
     *     automatically
     * @param allowedDifferences names of intended differences between the servers
     */
    public record Request(
            ConnectionStringLogin login,
            PatroniAccess patroni,
            @Nullable String name,
            List<String> allowedDifferences) {}

    /** The outcome of a check. */
    public sealed interface Outcome {}

    /** At least one server responded. */
    public record Seen(CheckReport report, Draft draft) implements Outcome {}

    /**
     * No server could be queried.
     *
     * @param causes the servers that failed, grouped by error message
     * @param password whether any server requires a password, or rejected the given one
     */
    public record Unseen(Map<String, List<String>> causes, boolean password) implements Outcome {}

    /** Discovers and queries the cluster's servers, and returns the report. */
    public static Outcome run(NodeDialer dialer, Request request, Instant now) {
        ReadOnlyQueries queries = new ReadOnlyQueries(dialer, request.login());
        Discovery discovery = new Discovery(queries);
        List<NodeAddress> named = request.login().string().servers();
        ServerSnapshots first = discovery.discoverFrom(named);
        if (first.all().isEmpty()) {
            Map<String, List<String>> causes = new LinkedHashMap<>();
            first.unreached()
                    .forEach((address, why) ->
                            causes.computeIfAbsent(why, _ -> new ArrayList<>())
                                    .add(address.node()));
            return new Unseen(causes, discovery.passwordRefused());
        }
        List<ServerSnapshot> own = DiscoveredCluster.selectMajorityCluster(first);
        Databases databases = databases(queries, own);
        FailoverManager manager = lead(queries, discovery, own, databases, request.patroni());
        ServerSnapshots all = discovery.discoverFrom(addresses(manager.members()));
        if (own.stream().allMatch(ServerSnapshot::standby)) {
            // The primary may have been found only through the manager's member list.
            databases = databases(queries, DiscoveredCluster.selectMajorityCluster(all));
        }
        DiscoveredCluster discovered =
                DiscoveredCluster.of(
                        all.with(
                                Positions.read(
                                        queries, DiscoveredCluster.selectMajorityCluster(all))),
                        manager.members());
        CheckReport report =
                new Assessment(
                                discovered,
                                manager,
                                databases,
                                ServerRules.Comparison.of(queries, request.allowedDifferences()))
                        .report(
                                named,
                                host ->
                                        new Addresses()
                                                .resolveWithin(host, RESOLVE_TIMEOUT).stream()
                                                        .findFirst(),
                                now);
        return new Seen(report, Draft.of(discovered, manager, request.name()));
    }

    private static Databases databases(ReadOnlyQueries queries, List<ServerSnapshot> own) {
        return own.stream()
                .filter(snapshot -> !snapshot.standby())
                .findFirst()
                .map(primary -> Databases.of(queries, primary))
                .orElse(Databases.NONE);
    }

    private static FailoverManager lead(
            ReadOnlyQueries queries,
            Discovery discovery,
            List<ServerSnapshot> own,
            Databases databases,
            PatroniAccess api) {
        List<ServerSnapshot> primaryFirst =
                own.stream().sorted(Comparator.comparing(ServerSnapshot::standby)).toList();
        List<ServerSnapshot> patronis =
                primaryFirst.stream()
                        .filter(snapshot -> snapshot.hasSessionWithPrefix(PatroniManager.NAME))
                        .toList();
        if (!patronis.isEmpty() || api.url() != null || api.requiresTls()) {
            return PatroniApiReader.read(patronis.isEmpty() ? primaryFirst : patronis, api);
        }
        Optional<OtherManager> other = OtherManager.detect(own);
        if (other.isPresent() && !other.get().leavesSettings()) {
            return other.get();
        }
        Optional<RepmgrManager> repmgr =
                RepmgrReader.detect(queries, own, databases)
                        .map(reader -> reader.read(primaryFirst.getFirst(), discovery));
        if (repmgr.isPresent() && (other.isEmpty() || !repmgr.get().daemonsStopped())) {
            return repmgr.get();
        }
        if (other.isPresent()) {
            return other.get();
        }
        // If Patroni wrote the configuration, it is stopped or its sessions have another name.
        return own.stream().anyMatch(snapshot -> snapshot.marked("patroni"))
                ? PatroniApiReader.read(primaryFirst, api)
                : new NoManager();
    }

    private static List<NodeAddress> addresses(List<ClusterSpec.Node> members) {
        return members.stream()
                .map(member -> ConnectionString.addressOf(member.host(), member.port()))
                .toList();
    }
}
