package io.pgbaton.operations.check;

import io.pgbaton.cluster.access.ConnectionString;
import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.Addresses;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.TypedLogin;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Looks at a cluster that anybody leads, or nobody; changes nothing. */
public final class ClusterCheck {

    private static final Duration RESOLVER = Duration.ofSeconds(2);

    private ClusterCheck() {}

    /**
     * What is asked for.
     *
     * @param name of the cluster in the draft; null: one is chosen
     * @param allowedDifferences names of intended differences between the servers
     */
    public record Request(
            TypedLogin login,
            PatroniAccess patroni,
            @Nullable String name,
            List<String> allowedDifferences) {}

    /** What came of it. */
    public sealed interface Outcome {}

    /** One server at least has answered. */
    public record Seen(CheckReport report, Draft draft) implements Outcome {}

    /**
     * None has.
     *
     * @param causes by what the servers have said, which of them
     * @param password whether one wants a password, or another one
     */
    public record Unseen(Map<String, List<String>> causes, boolean password) implements Outcome {}

    /** Looks. */
    public static Outcome run(NodeDialer dialer, Request request, Instant now) {
        Visits visits = new Visits(dialer, request.login());
        Discovery discovery = new Discovery(visits);
        List<NodeAddress> named = request.login().string().servers();
        Sights first = discovery.from(named);
        if (first.all().isEmpty()) {
            Map<String, List<String>> causes = new LinkedHashMap<>();
            first.unreached()
                    .forEach(
                            (address, why) ->
                                    causes.computeIfAbsent(why, _ -> new ArrayList<>())
                                            .add(address.node()));
            return new Unseen(causes, discovery.passwordRefused());
        }
        List<Sight> own = Lineup.own(first);
        Databases databases = databases(visits, own);
        Lead lead = lead(visits, discovery, own, databases, request.patroni());
        Sights all = discovery.from(addresses(lead.members()));
        if (own.stream().allMatch(Sight::standby)) {
            // The manager's list may have led to the primary.
            databases = databases(visits, Lineup.own(all));
        }
        Lineup lineup =
                Lineup.of(all.with(Positions.read(visits, Lineup.own(all))), lead.members());
        CheckReport report =
                new Assessment(
                                lineup,
                                lead,
                                databases,
                                ServerRules.Comparison.of(visits, request.allowedDifferences()))
                        .report(
                                named,
                                host -> new Addresses().within(host, RESOLVER).stream().findFirst(),
                                now);
        return new Seen(report, Draft.of(lineup, lead, request.name()));
    }

    private static Databases databases(Visits visits, List<Sight> own) {
        return own.stream()
                .filter(sight -> !sight.standby())
                .findFirst()
                .map(primary -> Databases.of(visits, primary))
                .orElse(Databases.NONE);
    }

    private static Lead lead(
            Visits visits,
            Discovery discovery,
            List<Sight> own,
            Databases databases,
            PatroniAccess api) {
        List<Sight> primaryFirst =
                own.stream().sorted(Comparator.comparing(Sight::standby)).toList();
        List<Sight> patronis =
                primaryFirst.stream().filter(sight -> sight.visitedBy(LedByPatroni.NAME)).toList();
        if (!patronis.isEmpty() || api.url() != null || api.secured()) {
            return PatroniApiReader.read(patronis.isEmpty() ? primaryFirst : patronis, api);
        }
        Optional<LedByOther> other = LedByOther.among(own);
        if (other.isPresent() && !other.get().leavesSettings()) {
            return other.get();
        }
        Optional<LedByRepmgr> repmgr =
                RepmgrReader.among(visits, own, databases)
                        .map(reader -> reader.read(primaryFirst.getFirst(), discovery));
        if (repmgr.isPresent() && (other.isEmpty() || !repmgr.get().idle())) {
            return repmgr.get();
        }
        if (other.isPresent()) {
            return other.get();
        }
        // Patroni wrote the configuration: it is stopped, or its sessions have another name.
        return own.stream().anyMatch(sight -> sight.marked("patroni"))
                ? PatroniApiReader.read(primaryFirst, api)
                : new LedByNobody();
    }

    private static List<NodeAddress> addresses(List<ClusterSpec.Node> members) {
        return members.stream()
                .map(member -> ConnectionString.at(member.host(), member.port()))
                .toList();
    }
}
