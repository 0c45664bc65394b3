package io.pgbaton.operations.check;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The failover manager, as far as it was detected. Pure. */
interface Lead {

    /** The program's name; null: none was detected. */
    @Nullable String name();

    /**
     * Whether it would promote a standby automatically.
     *
     * @param allowed the standbys that it has nothing against
     * @param notes takes what is wrong with it, and what is not known of it
     */
    Claim acts(Lineup lineup, List<Server> allowed, ClusterSpec spec, Notes notes);

    /** The nodes that it knows of. */
    default List<ClusterSpec.Node> members() {
        return List.of();
    }

    /** Why it would not promote this standby. */
    default Optional<String> bars(Server standby) {
        return Optional.empty();
    }

    /** Whether a standby's own {@code synchronous_standby_names} applies once it is promoted. */
    default boolean leavesSettings() {
        return true;
    }

    /** Whether the check knows which settings a promoted standby would have. */
    default boolean predictable() {
        return true;
    }

    /** Why clients could not write to this standby after its promotion. */
    default Optional<WriteBlocker> blocksWrites(Server heir, Lineup lineup) {
        return WriteBlocker.ofOwnSettings(heir, lineup, _ -> true);
    }

    /** How to make commits wait for a standby, without making a failover impossible. */
    default String synchronousRemedy(Lineup lineup) {
        return lineup.standbys().size() + lineup.loose().size() < 2
                ? "add a second standby before enabling synchronous replication, since with one, commits hang whenever it is down or promoted; or accept the loss"
                : "set synchronous_standby_names = 'ANY 1 (...)' on every node, listing the other nodes, or accept the loss";
    }

    /** How to change which standbys commits wait for. */
    default String voterRemedy() {
        return "correct synchronous_standby_names";
    }

    /** Patroni's name of the cluster; null: it is not Patroni. */
    default @Nullable String scope() {
        return null;
    }

    /** Lists why each standby is barred. */
    default String barred(Lineup lineup) {
        return String.join(
                "; ",
                lineup.standbys().stream()
                        .flatMap(one -> bars(one).map(why -> one.name() + ": " + why).stream())
                        .toList());
    }
}
