package io.pgbaton.check;

import io.pgbaton.operations.patroni.PatroniMember;
import io.pgbaton.operations.patroni.PatroniState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Models what Patroni's synchronous mode does after a promotion, and when it is safe to enable
 * (patroni/postgresql/sync.py). Performs no I/O.
 *
 * @param state Patroni's view of the cluster; null if its API could not be queried
 */
record PatroniSynchronousMode(@Nullable PatroniState state, DiscoveredCluster discovered) {

    /**
     * Returns why commits would hang after the standby's promotion, if they would. In strict mode a
     * new primary confirms no commit until a standby streams from it.
     */
    Optional<WriteBlocker> findWriteBlocker(Server successor) {
        ServerSnapshot primary = discovered.primaries().getFirst().snapshot();
        List<Streams.Flow> others =
                Stream.concat(
                                discovered.standbys().stream()
                                        .filter(other -> !other.name().equals(successor.name()))
                                        .filter(other -> other.streamsFromPrimaryOr(successor))
                                        .flatMap(other -> Stream.ofNullable(other.stream())),
                                discovered.loose().stream())
                        .toList();
        if (!successor.snapshot().commits().syncCommitMayWait()) {
            return Optional.empty();
        }
        if (state == null) {
            return others.isEmpty() && !primary.commits().commitsAsynchronously()
                    ? Optional.of(
                            new WriteBlocker(
                                    false,
                                    "commits would hang if synchronous_mode_strict is on, because no other standby would be left",
                                    "see patronictl show-config"))
                    : Optional.empty();
        }
        if (!state.strict() || others.stream().anyMatch(flow -> maySync(flow.sender().name()))) {
            return Optional.empty();
        }
        // Some versions of Patroni set synchronous_standby_names to *, which any WAL receiver
        // satisfies.
        if (!others.isEmpty() || primary.senders().stream().anyMatch(one -> !one.standby())) {
            return Optional.of(
                    new WriteBlocker(
                            false,
                            "commits may hang, because synchronous_mode_strict is on and no remaining member is eligible as a synchronous standby",
                            "add such a member, or remove the tag nosync or sync_priority from one"));
        }
        return Optional.of(
                new WriteBlocker(
                        true,
                        "commits would hang until another standby streams from it, because synchronous_mode_strict is on",
                        "add or repair a second standby, or turn synchronous_mode_strict off and accept unreplicated commits while no standby is left"));
    }

    private boolean maySync(String name) {
        PatroniMember member = state == null ? null : state.members().get(name);
        return member != null && member.noSyncTag() == null;
    }

    /**
     * Returns advice on enabling synchronous replication. With synchronous_mode, Patroni promotes
     * only a synchronous standby, so a member must be eligible to be one.
     */
    String remedy() {
        if (state == null) {
            return "see synchronous_mode in patronictl show-config; in that mode Patroni fails over only if there is a promotable standby without the tag nosync";
        }
        List<PatroniMember> candidates =
                discovered.primaries().getFirst().snapshot().senders().stream()
                        .flatMap(sender -> Stream.ofNullable(state.members().get(sender.name())))
                        .filter(PatroniMember::candidate)
                        .toList();
        if (candidates.isEmpty()) {
            return "a promotable member must stream from the primary before commits can wait for it";
        }
        if (candidates.stream().allMatch(member -> member.noSyncTag() != null)) {
            return "remove the tag %s from %s, which keeps it from being a synchronous standby%s"
                    .formatted(
                            candidates.getFirst().noSyncTag(),
                            candidates.getFirst().name(),
                            state.synchronous()
                                    ? ""
                                    : "; until then synchronous mode would prevent every failover");
        }
        return state.synchronous()
                ? "synchronous_mode is on, but Patroni has not chosen a synchronous standby; see its log and maximum_lag_on_syncnode"
                : "patronictl edit-config --set synchronous_mode=true";
    }
}
