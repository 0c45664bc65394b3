package io.pgbaton.coordinator.parameters;

import io.pgbaton.cluster.domain.ManagedParameters;
import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Parameters;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.coordinator.recovery.NodeAccess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * One pass over the nodes of this site that sets the declared parameters with {@code ALTER SYSTEM}.
 * Changes are made in control sessions (I11) that yield to any other.
 */
final class ParameterSync {

    private static final Logger LOG = Logger.getLogger(ParameterSync.class);

    private final NodeAccess access;
    private final SortedMap<String, String> declared;
    private final boolean onHold;
    private final Map<String, String> rejected = new HashMap<>();
    private boolean settled = true;

    /**
     * @param onHold whether to report drift without correcting it
     */
    ParameterSync(NodeAccess access, boolean onHold) {
        this.access = access;
        this.declared = access.spec().parameters();
        this.onHold = onHold;
    }

    /**
     * Returns the state of the nodes after the changes, or empty if the pass must be repeated, for
     * example because another session held a node's lock.
     */
    Optional<ParameterReport> run() {
        Map<String, NodeParameters> read = new TreeMap<>();
        Map<String, ParameterReport.Node> lines = new TreeMap<>();
        for (ClusterSpec.Node node : access.spec().nodes()) {
            try {
                NodeParameters found = read(node.name());
                read.put(node.name(), found);
                rejected.putAll(found.recorded().rejections(node.name(), declared));
            } catch (NodeException e) {
                lines.put(node.name(), unknown(node.name(), e));
            }
        }
        read.forEach((node, found) -> {
            try {
                lines.put(node, sync(node, found));
            } catch (NodeException e) {
                lines.put(node, unknown(node, e));
            }
        });
        return settled
                ? Optional.of(new ParameterReport(declared, List.copyOf(lines.values())))
                : Optional.empty();
    }

    private ParameterReport.Node sync(String node, NodeParameters found) throws NodeException {
        ParameterPlan plan =
                ParameterPlan.of(
                        declared, rejected, found, access.spec().credentials().control().user());
        SortedMap<String, String> drift = new TreeMap<>(plan.refusals());
        NodeParameters now = found;
        if (onHold) {
            plan.writes()
                    .keySet()
                    .forEach(name ->
                            drift.putIfAbsent(
                                    name,
                                    name
                                            + " differs from spec.parameters, and is not changed until pgbaton release"));
        } else if (!plan.isDoneOn(found)) {
            Optional<ControlSession> opened = access.openControlIfFree(node);
            settled &= opened.isPresent() && !plan.needsAnotherPass();
            if (opened.isPresent()) {
                try (ControlSession control = opened.get()) {
                    drift.putAll(write(control, plan, found.recorded().unfinished()));
                }
                now = read(node);
            }
        }
        List<String> pending = new ArrayList<>();
        new TreeMap<>(now.byName())
                .forEach((name, state) -> {
                    if (state.pending()) {
                        pending.add(name);
                    }
                });
        return new ParameterReport.Node(node, pending, drift, null);
    }

    /**
     * Writes the record before the values, so that no value is ever without its fallback.
     *
     * @param reloadOwed whether an earlier pass may have ended before its reload
     * @return a message for each value that the server refused
     */
    private Map<String, String> write(
            ControlSession control, ParameterPlan plan, boolean reloadOwed) throws NodeException {
        String node = control.address().node();
        Map<String, String> refused = new HashMap<>();
        boolean reload = reloadOwed;
        if (!plan.writes().isEmpty()) {
            store(control, new ManagedParameters(plan.record().entries(), true));
        }
        for (Map.Entry<String, Optional<String>> write : plan.writes().entrySet()) {
            String name = write.getKey();
            try {
                control.execute(statement(name, write.getValue()));
                reload = true;
                LOG.infof("parameter changed node=%s parameter=%s", node, name);
            } catch (NodeException e) {
                if (e.kind() != NodeException.Kind.SQL) {
                    throw e;
                }
                refused.put(
                        name,
                        "PostgreSQL refused %s (%s); correct it in spec.parameters"
                                .formatted(name, withoutAddress(control, e)));
            }
        }
        if (reload) {
            control.reload();
            access.awaitPostmaster(node);
        }
        store(control, plan.record());
        return refused;
    }

    private static String withoutAddress(ControlSession control, NodeException e) {
        return String.valueOf(e.getMessage()).replace(control.address() + ": ", "");
    }

    private static void store(ControlSession control, ManagedParameters record)
            throws NodeException {
        if (record.equals(ManagedParameters.NONE)) {
            control.reset(ManagedParameters.SETTING);
        } else {
            control.alterSystem(
                    ManagedParameters.SETTING,
                    statement(ManagedParameters.SETTING, Optional.of(Json.write(record))));
        }
    }

    /** Uses escape strings, whose meaning does not depend on standard_conforming_strings. */
    private static String statement(String name, Optional<String> value) {
        String quoted = '"' + name.replace("\"", "\"\"").replace(".", "\".\"") + '"';
        return value.map(text ->
                        Parameters.arguments(name, text).stream()
                                .map(item -> "E" + Sql.literal(item.replace("\\", "\\\\")))
                                .collect(
                                        Collectors.joining(
                                                ", ", "alter system set " + quoted + " = ", "")))
                .orElse("alter system reset " + quoted);
    }

    private NodeParameters read(String node) throws NodeException {
        try (Session session = access.openUnlocked(node)) {
            return NodeParameters.read(session, declared.keySet(), access.timing().step());
        }
    }

    private static ParameterReport.Node unknown(String node, NodeException e) {
        return new ParameterReport.Node(
                node, List.of(), new TreeMap<>(), String.valueOf(e.getMessage()));
    }
}
