package io.pgbaton.operations.rejoin;

import io.pgbaton.cluster.domain.LocalTopology;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.ServerFacts;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.StandbyNames;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a stopped node may start while etcd is unavailable (docs/design/failover.md,
 * "Starting without etcd"). Performs no I/O itself.
 *
 * @param known the topology that is stored on the node; null if there is none
 * @param isOwnSocket tests whether a recorded socket has an address of the node's host
 * @param query returns the responses of the servers at these addresses, by node name
 */
public record StartWithoutEtcd(
        Data data,
        @Nullable LocalTopology known,
        Predicate<String> isOwnSocket,
        Function<Map<String, LocalTopology.Address>, Map<String, ServerFacts>> query) {

    /**
     * The state of the node's data directory.
     *
     * @param slot its {@code primary_slot_name}
     * @param standbyNames its {@code synchronous_standby_names}
     * @param hasEpochSlots whether it has replication slots of the epoch that it has promised,
     *     which a base backup lacks
     */
    public record Data(
            String node,
            Promise promise,
            boolean standby,
            String slot,
            StandbyNames standbyNames,
            boolean hasEpochSlots) {}

    /** Whether the node may start. */
    public enum Result {
        ALLOWED,
        /** There is no proof, so the node starts only if an operator takes responsibility. */
        UNPROVEN,
        /** The node is known not to be the primary, or to be in the middle of a recovery. */
        FORBIDDEN
    }

    /** A result, with its reason as a clause whose subject may be "it", the node. */
    public record Decision(Result result, String why) {}

    /** Returns the decision. Only a primary queries other nodes. */
    public Decision decide() {
        return data.standby() ? forStandby() : forPrimary();
    }

    private Decision forStandby() {
        boolean follows = data.slot().equals(SlotNames.of(data.promise().epoch(), data.node()));
        return commonDoubt()
                .or(() ->
                        doubtUnless(
                                follows,
                                "it does not follow the primary of epoch "
                                        + data.promise().epoch()))
                .map(why -> new Decision(Result.UNPROVEN, why))
                .orElse(new Decision(Result.ALLOWED, "it is a standby"));
    }

    private Decision forPrimary() {
        StandbyNames names = data.standbyNames();
        if (StandbyNames.isFenced(names.value()) || names.equals(StandbyNames.UNSATISFIABLE)) {
            return new Decision(
                    Result.FORBIDDEN, "it is fenced, or an operation on it is unfinished");
        }
        if (!data.hasEpochSlots() && !data.promise().equals(Promise.NONE)) {
            return new Decision(
                    Result.FORBIDDEN,
                    "it has neither standby.signal nor the replication slots of epoch "
                            + data.promise().epoch());
        }
        if (known == null) {
            return new Decision(Result.UNPROVEN, commonDoubt().orElseThrow());
        }
        Map<String, LocalTopology.Address> others = new TreeMap<>(known.nodes());
        others.remove(data.node());
        Map<String, ServerFacts> responses = new TreeMap<>(query.apply(others));
        for (Map.Entry<String, ServerFacts> response : responses.entrySet()) {
            ServerFacts facts = response.getValue();
            if (facts.system().equals(known.system())
                    && facts.promised().compareTo(data.promise().epoch()) > 0) {
                return new Decision(
                        Result.FORBIDDEN,
                        "%s has taken part in a later failover, switchover or restore (epoch %s)"
                                .formatted(response.getKey(), facts.promised()));
            }
        }
        LocalTopology topology = known;
        return commonDoubt()
                .or(() -> doubtAboutRole(topology, others.keySet()))
                .or(() ->
                        others.entrySet().stream()
                                .flatMap(other ->
                                        doubtAbout(
                                                other.getKey(),
                                                other.getValue(),
                                                responses.get(other.getKey()),
                                                topology)
                                                .stream())
                                .findFirst())
                .map(why -> new Decision(Result.UNPROVEN, why))
                .orElse(
                        new Decision(
                                Result.ALLOWED,
                                "all other nodes confirm that it is still the primary of epoch "
                                        + topology.epoch()));
    }

    /**
     * At a new address, only a start token in etcd would let the decider identify the server (I16).
     */
    private Optional<String> commonDoubt() {
        if (known == null) {
            return Optional.of("its data directory has no copy of the topology");
        }
        LocalTopology.Address own = known.nodes().get(data.node());
        boolean unmoved = own != null && !own.socket().isEmpty() && isOwnSocket.test(own.socket());
        return Optional.ofNullable(known.obstacle())
                .or(() ->
                        doubtUnless(
                                unmoved,
                                "this host does not have the address at which "
                                        + data.node()
                                        + " was identified"));
    }

    private Optional<String> doubtAboutRole(LocalTopology topology, Set<String> others) {
        Set<String> voters = data.standbyNames().standbys();
        boolean sealed =
                topology.primary().equals(data.node())
                        && topology.epoch().equals(data.promise().epoch());
        return doubtUnless(
                        sealed,
                        "it is not recorded as the primary of epoch " + data.promise().epoch())
                .or(() ->
                        doubtUnless(
                                !voters.isEmpty(),
                                "its replication is asynchronous, so a concurrent failover would not stop its commits"))
                .or(() ->
                        doubtUnless(
                                others.containsAll(voters),
                                "the addresses of some of its voters are not recorded"));
    }

    /**
     * Every node must respond, because a forced failover can promote any one of them alone [V14].
     */
    private static Optional<String> doubtAbout(
            String node,
            LocalTopology.Address recorded,
            @Nullable ServerFacts facts,
            LocalTopology topology) {
        if (facts == null) {
            return Optional.of(
                    node + " does not respond to the replication role, and may have replaced it");
        }
        boolean identified =
                facts.system().equals(topology.system())
                        && facts.instance().socket().equals(recorded.socket());
        return doubtUnless(
                        identified,
                        "the server at the address of " + node + " is not identified as that node")
                .or(() -> doubtUnless(facts.standby(), node + " is not a standby"));
    }

    private static Optional<String> doubtUnless(boolean proven, String doubt) {
        return proven ? Optional.empty() : Optional.of(doubt);
    }
}
