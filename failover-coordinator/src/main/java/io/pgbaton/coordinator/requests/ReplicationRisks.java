package io.pgbaton.coordinator.requests;

import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverReport.Check;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.coordinator.domain.Preflight;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.events.NodeState;
import io.pgbaton.operations.readiness.AsynchronousSubscription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jboss.logging.Logger;

/**
 * The pre-flight checks for replication that pgbaton does not manage, and that a switchover would
 * damage: subscriptions that can lose rows, standbys that are not in the cluster file, and failover
 * slots.
 *
 * @param subscriptions the enabled subscriptions whose commits wait for no standby
 * @param undeclared a description of each physical standby that is not a declared node
 * @param missingSlots the failover slots of which the candidate has no usable copy
 */
record ReplicationRisks(
        List<AsynchronousSubscription> subscriptions,
        List<String> undeclared,
        List<String> missingSlots) {

    private static final Logger LOG = Logger.getLogger(ReplicationRisks.class);

    /**
     * Lists the physical standbys. Logical replication connects to a database, and pg_basebackup
     * and pg_receivewal report no replay position.
     */
    private static final String STANDBYS =
            """
            select r.application_name as name, coalesce(host(r.client_addr), 'the local socket') as address
              from pg_stat_replication r join pg_stat_activity a using (pid)
             where r.replay_lsn is not null and a.datid is null order by 1, 2\
            """;

    /** Queries the primary. */
    static ReplicationRisks read(
            Session primary,
            Duration timeout,
            ClusterSpec spec,
            Evidence evidence,
            SwitchoverReport report)
            throws NodeException {
        String to = report.to();
        return new ReplicationRisks(
                AsynchronousSubscription.read(primary, timeout).stream()
                        .filter(AsynchronousSubscription::enabled)
                        .toList(),
                undeclared(primary.query(STANDBYS, timeout), spec, evidence),
                to == null ? List.of() : Preflight.missingSlots(spec, evidence, report.from(), to));
    }

    /**
     * A delayed standby keeps the connection that it had before the adoption, possibly under
     * another name. Unknown names therefore count only if such nodes cannot account for all of
     * them.
     */
    private static List<String> undeclared(Rows standbys, ClusterSpec spec, Evidence evidence) {
        Set<String> declared =
                spec.allNodes().stream().map(ClusterSpec.Node::name).collect(Collectors.toSet());
        List<String> names =
                IntStream.range(0, standbys.size())
                        .mapToObj(row -> Objects.requireNonNull(standbys.get(row, "name")))
                        .toList();
        List<String> unknown =
                IntStream.range(0, names.size())
                        .filter(row -> !declared.contains(names.get(row)))
                        .mapToObj(row ->
                                "\"%s\" from %s"
                                        .formatted(names.get(row), standbys.get(row, "address")))
                        .toList();
        long renamed =
                declared.stream()
                        .filter(node -> !names.contains(node))
                        .filter(node -> evidence.state(node).map(NodeState::receiver).isPresent())
                        .count();
        return unknown.size() > renamed ? unknown : List.of();
    }

    /**
     * Adds a check for each kind of risk that exists.
     *
     * @param refuse whether the checks fail; otherwise they are warnings
     */
    SwitchoverReport addTo(SwitchoverReport report, boolean refuse) {
        List<Check> checks = new ArrayList<>(report.checks());
        if (!subscriptions.isEmpty()) {
            String messages =
                    subscriptions.stream()
                            .map(AsynchronousSubscription::message)
                            .collect(Collectors.joining("; "));
            checks.add(check("subscriptions", messages, refuse));
        }
        if (!undeclared.isEmpty()) {
            String message =
                    "the standby %s is not in the cluster file, and could not follow the new primary; declare it with promotable: false, attach it to a standby, or stop it until %s has rejoined"
                            .formatted(String.join(" and ", undeclared), report.from());
            checks.add(check("other standbys", message, refuse));
        }
        if (!missingSlots.isEmpty()) {
            String message =
                    "%s has no usable copy of the failover slot %s, whose consumer would miss changes; let the consumer run until pgbaton status shows the slot as synchronized"
                            .formatted(report.to(), String.join(" and ", missingSlots));
            checks.add(check("failover slots", message, refuse));
        }
        return new SwitchoverReport(report.from(), report.to(), checks);
    }

    private static Check check(String name, String message, boolean refuse) {
        if (refuse) {
            return new Check(name, false, message + "; or accept this with --force");
        }
        LOG.warnf("switchover allowed despite a risk risk=%s", message);
        return new Check(name, true, "warning: " + message);
    }
}
