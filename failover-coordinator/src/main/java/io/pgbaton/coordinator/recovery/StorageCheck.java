package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverReport.Check;
import io.pgbaton.cluster.text.Failures;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jboss.logging.Logger;

/**
 * Checks that nodes can store a setting. A switchover writes settings on every node, and could not
 * roll them back on a full disk. The check rewrites the sealed epoch's promise in a locked session
 * (I11), which binds the node to nothing new.
 */
public final class StorageCheck {

    private static final Logger LOG = Logger.getLogger(StorageCheck.class);

    private final NodeAccess access;
    private final List<String> nodes;

    /**
     * Creates the check.
     *
     * @param promise the promise of the sealed epoch, with the decider's token
     * @param nodes the nodes to check
     */
    public StorageCheck(RecoveryContext context, Promise promise, Collection<String> nodes) {
        this.access = context.access(promise);
        this.nodes = List.copyOf(nodes);
    }

    /**
     * Runs the check, and returns the pre-flight report with its result added. Takes at most a few
     * statement timeouts.
     */
    public SwitchoverReport checkAndReport(SwitchoverReport report) {
        Map<String, String> against = collectErrors();
        List<Check> checks = new ArrayList<>(report.checks());
        checks.add(
                new Check(
                        "room",
                        against.isEmpty(),
                        against.isEmpty()
                                ? nodes + " can store a setting"
                                : "not every node can store a setting: " + against));
        return new SwitchoverReport(report.from(), report.to(), checks);
    }

    /** Returns the error for each node that could not store the setting. */
    SortedMap<String, String> collectErrors() {
        Map<String, AsyncStep<Boolean>> tries = new TreeMap<>();
        nodes.forEach(
                node -> tries.put(node, AsyncStep.start("room-" + node, () -> writePromise(node))));
        SortedMap<String, String> against = new TreeMap<>();
        tries.forEach((node, storing) -> {
            try {
                storing.join();
            } catch (NodeException | RuntimeException e) {
                against.put(node, Failures.reason(e, LOG));
            }
        });
        return against;
    }

    /**
     * Writes the promise even if the node already has it, because the purpose is to test writing
     * the file.
     */
    private boolean writePromise(String node) throws NodeException {
        try (ControlSession control = access.openControl(node)) {
            control.set(Promise.SETTING, control.ownPromise().toString());
            return true;
        }
    }
}
