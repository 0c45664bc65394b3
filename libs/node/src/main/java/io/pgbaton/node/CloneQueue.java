package io.pgbaton.node;

import io.pgbaton.cluster.domain.RejoinProgress;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Lets one node of a cluster be recloned at a time. The nodes take turns in the order in which
 * their {@link RejoinReporter}s have created their leased keys.
 */
record CloneQueue(Store store, String cluster, String node) {

    /**
     * Waits while a node that began its rejoin earlier is still at work. The caller's own key must
     * exist.
     *
     * @param pause waits before the next check; receives the node that comes first
     * @return whether it had to wait, so that the caller's plan may be outdated
     */
    boolean awaitTurn(Consumer<String> pause) {
        boolean waited = false;
        for (Optional<String> first = other(); first.isPresent(); first = other()) {
            waited = true;
            pause.accept(first.get());
        }
        return waited;
    }

    /** Returns the first node in the queue, unless it is this one. Without etcd, no node waits. */
    private Optional<String> other() {
        String prefix = Key.rejoining(cluster, "").path();
        try {
            return store.list(prefix).entries().stream()
                    .min(
                            Comparator.comparingLong(entry ->
                                    store.read(entry, RejoinProgress.class).createRevision()))
                    .map(entry -> entry.path().substring(prefix.length()))
                    .filter(first -> !first.equals(node));
        } catch (StoreUnavailable e) {
            return Optional.empty();
        }
    }
}
