package io.pgbaton.check;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.patroni.PatroniFitness;
import io.pgbaton.operations.patroni.PatroniMember;
import io.pgbaton.operations.patroni.PatroniState;
import io.pgbaton.operations.readiness.Readiness;
import io.pgbaton.operations.readiness.ReadinessFinding;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that Patroni manages.
 *
 * @param state Patroni's view of the cluster; null if its API could not be queried
 * @param apiProblems why each member's API did not respond and what to do; keyed by {@link
 *     ReadinessFinding#CLUSTER} if there is no state
 * @param guarded for each member whose own API responded, whether its watchdog allows it to become
 *     the leader
 * @param ttl the seconds after which the leader key of a failed leader expires
 * @param mostLag {@code maximum_lag_on_failover}, in bytes
 */
record PatroniManager(
        String scope,
        @Nullable PatroniState state,
        Map<String, String> apiProblems,
        Map<String, Boolean> guarded,
        long ttl,
        long mostLag)
        implements FailoverManager {

    /** The prefix of the {@code application_name} of Patroni's sessions. */
    static final String NAME = "Patroni";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<ClusterSpec.Node> members() {
        return state == null
                ? List.of()
                : state.members().values().stream().map(PatroniMember::node).toList();
    }

    /** Applies the rules of {@code is_healthiest_node} in patroni/ha.py. */
    @Override
    public Optional<String> exclusionReason(Server standby) {
        if (!runsOn(standby)) {
            return Optional.of("has no Patroni session");
        }
        if (state == null) {
            return Optional.empty();
        }
        PatroniMember member = state.members().get(standby.name());
        if (member == null) {
            return Optional.of("is not among the members of this Patroni cluster");
        }
        if (!guarded.getOrDefault(member.name(), true)) {
            return Optional.of("its Patroni requires a watchdog, which does not work");
        }
        if (!member.candidate()) {
            return Optional.of("has " + member.noFailoverCause());
        }
        if (state.synchronous() && !state.sync().contains(member.name())) {
            return Optional.of(
                    (member.noSyncTag() == null
                                    ? ""
                                    : "has the tag " + member.noSyncTag() + ", and ")
                            + "Patroni promotes synchronous standbys only");
        }
        Long behind = standby.behind();
        return behind != null && behind > mostLag
                ? Optional.of("lags by more than maximum_lag_on_failover")
                : Optional.empty();
    }

    /**
     * Returns whether Patroni runs on the server's host. Its sessions can be renamed, so a
     * responding API also counts.
     */
    private boolean runsOn(Server server) {
        return server.snapshot().hasSessionWithPrefix(NAME) || guarded.containsKey(server.name());
    }

    @Override
    public boolean leavesSettings() {
        return state != null && !state.synchronous();
    }

    @Override
    public boolean predictable() {
        return state != null;
    }

    /** Applies the rules of {@code process_sync_replication_prepromote} in patroni/ha.py. */
    @Override
    public Optional<WriteBlocker> findWriteBlocker(Server successor, DiscoveredCluster discovered) {
        if (leavesSettings()) {
            return WriteBlocker.ofOwnSettings(
                    successor,
                    discovered,
                    other -> runsOn(other) && other.streamsFromPrimaryOr(successor));
        }
        return WriteBlocker.worse(
                WriteBlocker.readOnly(successor),
                new PatroniSynchronousMode(state, discovered).findWriteBlocker(successor));
    }

    @Override
    public String synchronousRemedy(DiscoveredCluster discovered) {
        return new PatroniSynchronousMode(state, discovered).remedy();
    }

    @Override
    public String voterRemedy() {
        return leavesSettings()
                ? "correct synchronous_standby_names in Patroni's configuration"
                : "check the members' tags, from which Patroni chooses the synchronous standbys";
    }

    @Override
    public Claim wouldFailOver(
            DiscoveredCluster discovered, List<Server> allowed, ClusterSpec spec, Notes notes) {
        for (Server server : discovered.servers()) {
            if (!runsOn(server)) {
                notes.add(
                        ReadinessFinding.weak(
                                server.name(),
                                "has no Patroni session, so Patroni can neither promote nor demote it: check that Patroni is running on that host"));
            }
        }
        if (state == null) {
            return unknown(notes, "its API at " + apiProblems.get(ReadinessFinding.CLUSTER));
        }
        String primary = discovered.primaries().getFirst().name();
        String leader = Objects.requireNonNullElse(state.leader(), primary);
        List<ReadinessFinding> found = PatroniFitness.of(spec, leader, state);
        found.forEach(notes::add);
        if (state.paused()) {
            return Claim.no("Patroni is paused (maintenance mode).");
        }
        if (state.leader() == null || Words.names(discovered.standbys()).contains(leader)) {
            return unknown(
                    notes,
                    "%s is not currently Patroni's leader; see patronictl list %s"
                            .formatted(primary, scope));
        }
        if (allowed.isEmpty()) {
            if (!new Readiness(found).isCritical()) {
                if (!discovered.loose().isEmpty()) {
                    return unknown(notes, "no standby that it may promote could be queried");
                }
                notes.add(
                        ReadinessFinding.unfit(
                                ReadinessFinding.CLUSTER,
                                "Patroni would promote none of the standbys (%s): remove the cause on one of them"
                                        .formatted(describeExcluded(discovered))));
            }
            return Claim.no("Patroni would promote no standby.");
        }
        return withCandidates(state, allowed, notes);
    }

    private Claim withCandidates(PatroniState known, List<Server> allowed, Notes notes) {
        List<Server> streaming = allowed.stream().filter(one -> one.behind() != null).toList();
        if (streaming.isEmpty()) {
            return unknown(
                    notes,
                    "no standby that it may promote is known to stream; see patronictl list "
                            + scope);
        }
        // In quorum mode a candidate needs the votes of the other synchronous standbys.
        List<String> needed = known.quorum() ? List.copyOf(known.sync()) : Words.names(streaming);
        List<String> silent = needed.stream().filter(name -> !guarded.containsKey(name)).toList();
        if (known.quorum() ? !silent.isEmpty() : silent.equals(needed)) {
            return unknown(
                    notes,
                    "the API of %s at %s"
                            .formatted(
                                    silent.getFirst(),
                                    apiProblems.getOrDefault(
                                            silent.getFirst(), "its address does not respond")));
        }
        return Claim.yes(
                "Patroni would promote a standby automatically after about %d s, if its configuration store (such as etcd) survives the failure."
                        .formatted(ttl));
    }

    private static Claim unknown(Notes notes, String why) {
        notes.unknown(ReadinessFinding.CLUSTER, "whether Patroni would fail over: " + why);
        return Claim.unknown("Whether Patroni would fail over automatically is unknown.");
    }
}
