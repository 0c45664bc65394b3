package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The model's response to a call of the production code. */
sealed interface Reply {

    /** A cache of column lists, keyed by their comma-separated form. */
    Map<String, List<String>> COLUMNS = new ConcurrentHashMap<>();

    /** The rows that a statement returns. */
    record Answer(Rows rows) implements Reply {}

    /** A failed connection attempt or statement. */
    record Failure(NodeException.Kind kind, @Nullable String sqlState) implements Reply {}

    /** A successful connection attempt. */
    record Connected() implements Reply {}

    /** The result of a read from etcd. */
    record Listed(Store.Snapshot snapshot) implements Reply {}

    /**
     * The result of an etcd transaction.
     *
     * @param revision the new revision, or 0 if a condition failed
     */
    record Committed(long revision) implements Reply {}

    /** The decider has lost its lease, and must stop. */
    record Deposed() implements Reply {}

    /** Returns a 64-bit hash that is assumed to be unique for each response. */
    default long hash() {
        return switch (this) {
            case Answer(Rows rows) -> {
                long h = StateHash.of(1, rows.size());
                for (List<@Nullable String> row : rows.values()) {
                    for (String value : row) {
                        h = value == null ? StateHash.of(h, -1) : StateHash.of(h, value);
                    }
                }
                yield h;
            }
            case Failure(NodeException.Kind kind, String sqlState) ->
                    StateHash.of(StateHash.of(2, kind.ordinal()), sqlState == null ? "" : sqlState);
            case Connected c -> StateHash.of(3, 0);
            case Listed(Store.Snapshot snapshot) -> {
                long h = StateHash.of(4, snapshot.revision());
                for (Store.RawEntry entry : snapshot.entries()) {
                    h = StateHash.of(StateHash.of(h, entry.path()), entry.modRevision());
                    h = StateHash.of(h, entry.json());
                }
                yield h;
            }
            case Committed(long revision) -> StateHash.of(5, revision);
            case Deposed d -> StateHash.of(6, 0);
        };
    }

    static Reply none(String column) {
        return new Answer(new Rows(List.of(column), List.of()));
    }

    static Reply one(@Nullable String value) {
        return row("value", value);
    }

    static Reply is(boolean so) {
        return one(so ? "t" : "f");
    }

    static Reply row(String columns, @Nullable String... values) {
        List<String> names = COLUMNS.computeIfAbsent(columns, all -> List.of(all.split(",")));
        return new Answer(new Rows(names, List.of(Arrays.asList(values))));
    }

    static Reply failed(NodeException.Kind kind) {
        return new Failure(kind, null);
    }

    static Reply error(String sqlState) {
        return new Failure(NodeException.Kind.SQL, sqlState);
    }
}
