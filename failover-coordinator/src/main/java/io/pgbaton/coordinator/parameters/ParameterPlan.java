package io.pgbaton.coordinator.parameters;

import io.pgbaton.cluster.domain.ManagedParameters;
import io.pgbaton.cluster.spec.CommitGuard;
import io.pgbaton.cluster.spec.Parameters;
import io.pgbaton.coordinator.parameters.NodeParameters.State;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The changes that give one node the declared parameters. Has no side effects.
 *
 * @param record the record to store on the node
 * @param writes the values to set, by parameter; an empty value resets the parameter
 * @param refusals a message for each declared parameter that is not set
 */
record ParameterPlan(
        ManagedParameters record,
        SortedMap<String, Optional<String>> writes,
        SortedMap<String, String> refusals) {

    private static final Pattern SIZE = Pattern.compile("\\s*([0-9]{1,9})\\s*(kB|MB|GB|TB)?\\s*");

    /**
     * Plans the changes of one node.
     *
     * @param rejected a message for each declared value that kept any node from starting
     * @param role the control role, for messages
     */
    static ParameterPlan of(
            Map<String, String> declared,
            Map<String, String> rejected,
            NodeParameters node,
            String role) {
        ParameterPlan plan =
                new ParameterPlan(
                        new ManagedParameters(new TreeMap<>(), false),
                        new TreeMap<>(),
                        new TreeMap<>());
        declared.forEach(
                (name, value) -> plan.declare(name, value, rejected.get(name), node, role));
        node.recorded().entries().keySet().stream()
                .filter(name -> !declared.containsKey(name))
                .forEach(name -> plan.remove(name, node.of(name)));
        return plan;
    }

    /** Returns whether the node already has everything that this plan would write. */
    boolean isDoneOn(NodeParameters node) {
        return writes.isEmpty() && record.equals(node.recorded());
    }

    /** Returns whether a removed parameter is reset only by the next plan. */
    boolean needsAnotherPass() {
        return record.entries().entrySet().stream()
                .anyMatch(entry ->
                        entry.getValue().value() == null
                                && writes.getOrDefault(entry.getKey(), Optional.empty())
                                        .isPresent());
    }

    private void declare(
            String name,
            String value,
            @Nullable String rejection,
            NodeParameters node,
            String role) {
        State state = node.of(name);
        String full = withCommitGuard(name, value, state);
        ManagedParameters.Entry before = node.recorded().entries().get(name);
        String refusal = rejection != null ? rejection : refusal(name, value, node, role);
        if (refusal == null) {
            record.entries().put(name, new ManagedParameters.Entry(value, fallback(state), null));
            if (!isWritten(name, full, state)) {
                writes.put(name, Optional.of(full));
            }
            return;
        }
        refusals.put(name, refusal);
        if (before != null) {
            record.entries().put(name, before);
        }
        if (rejection != null
                && state.granted()
                && state.pending()
                && isWritten(name, full, state)) {
            writes.put(name, Optional.of(state.running()));
        }
    }

    /** Keeps a declared list of libraries from removing the commit guard of a node that has it. */
    private static String withCommitGuard(String name, String value, State state) {
        boolean removes =
                name.equals(CommitGuard.PARAMETER)
                        && !CommitGuard.isListedIn(value)
                        && CommitGuard.isListedIn(state.running() + "," + state.written());
        return removes ? value + "," + CommitGuard.LIBRARY : value;
    }

    /** Keeps the entry until the server runs without the value, so that its start is checked. */
    private void remove(String name, State state) {
        if (!state.granted()) {
            return;
        }
        if (state.written() != null) {
            // A reset does not clear pending_restart, so the running value is written first.
            // ALTER SYSTEM cannot write an empty list.
            boolean flagged =
                    state.pending()
                            && !state.running().isEmpty()
                            && !isWritten(name, state.running(), state);
            writes.put(name, flagged ? Optional.of(state.running()) : Optional.empty());
        }
        if (state.written() != null || state.pending()) {
            record.entries().put(name, new ManagedParameters.Entry(null, fallback(state), null));
        }
    }

    private static @Nullable String fallback(State state) {
        return state.needsRestart() ? state.running() : null;
    }

    private static boolean isWritten(String name, String value, State state) {
        String written = state.written();
        return written != null
                && Parameters.arguments(name, written).equals(Parameters.arguments(name, value));
    }

    private static @Nullable String refusal(
            String name, String value, NodeParameters node, String role) {
        State state = node.of(name);
        if (state.context() == null && !name.contains(".")) {
            return "PostgreSQL has no parameter %s; correct the name in spec.parameters"
                    .formatted(name);
        }
        if (!state.granted()) {
            return "role %2$s may not set %1$s; run the current grants.sql, and if that does not allow it, run as a superuser: grant alter system on parameter %1$s to \"%2$s\""
                    .formatted(name, role);
        }
        if (state.commandLine()) {
            return "%s is set on the server's command line, which takes precedence; remove it there"
                    .formatted(name);
        }
        if (name.equals("max_replication_slots") && Integer.parseInt(value) < node.slots()) {
            return "%s = %s would keep the server from starting, because it has %d slots; raise it in spec.parameters"
                    .formatted(name, value, node.slots());
        }
        // A reload accepts any WAL size, so the running value is no fallback for these two.
        if ((name.equals("min_wal_size") || name.equals("max_wal_size"))
                && kilobytes(value) < 2 * node.segmentBytes() / 1024) {
            return "%s = %s is not accepted, because the server starts only with two WAL segments or more; use a whole number of at least %dMB"
                    .formatted(name, value, (2 * node.segmentBytes()) >> 20);
        }
        return null;
    }

    /** Returns a size whose default unit is the megabyte, or 0 if it is written in another way. */
    private static long kilobytes(String value) {
        Matcher size = SIZE.matcher(value);
        if (!size.matches()) {
            return 0;
        }
        int unit = size.group(2) == null ? 1 : "kMGT".indexOf(size.group(2).charAt(0));
        return Long.parseLong(size.group(1)) << (10 * unit);
    }
}
