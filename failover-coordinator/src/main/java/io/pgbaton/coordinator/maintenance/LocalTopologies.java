package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.LocalTopology;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.cluster.domain.StartOverride;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.connect.node.Conninfo;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.HigherPromiseException;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.context.BackgroundTasks;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link LocalTopology} on each node up to date, and moves a node's {@link StartOverride}
 * to the audit log. Connects to a node only after the topology has changed or the node has
 * restarted.
 */
final class LocalTopologies {

    private static final Logger LOG = Logger.getLogger(LocalTopologies.class);
    private static final Duration FIRST_RETRY = Duration.ofMillis(500);
    private static final Duration MAX_RETRY = Duration.ofMinutes(2);

    private static final String GRANTED =
            "select has_parameter_privilege('%s', 'alter system') and has_parameter_privilege('%s', 'alter system')"
                    .formatted(LocalTopology.SETTING, StartOverride.SETTING);

    private final DeciderContext decider;
    private final RecoveryContext context;
    private final BackgroundTasks tasks;
    private final Map<String, Stored> stored = new ConcurrentHashMap<>();

    /** The value that one run of a server is known to have. */
    private record Stored(LocalTopology topology, ServerInstance server) {}

    LocalTopologies(DeciderContext decider, RecoveryContext context, BackgroundTasks tasks) {
        this.decider = decider;
        this.context = context;
        this.tasks = tasks;
    }

    /** Updates the responding nodes in the background. Call this while no journal is open. */
    void maintain(Topology topology, long token, Evidence evidence) {
        ClusterView view = decider.view().orElse(null);
        KnownServers servers = view == null ? null : view.servers();
        if (view == null || servers == null || servers.identities().system() == null) {
            return;
        }
        boolean upgrading = view.majorUpgrade() != null && !view.majorUpgrade().value().hasEnded();
        LocalTopology wanted = of(topology, servers, upgrading);
        for (String node : wanted.nodes().keySet()) {
            ServerInstance server = servers.server(node);
            if (server == null
                    || evidence.state(node).isEmpty()
                    || new Stored(wanted, server).equals(stored.get(node))) {
                continue;
            }
            NodeAccess access =
                    context.access(new Promise(topology.epoch(), token))
                            .whileWanted(tasks::shouldContinue);
            tasks.retryInBackground(
                    "topology-" + node,
                    FIRST_RETRY,
                    MAX_RETRY,
                    () -> store(access, node, new Stored(wanted, server)));
        }
    }

    /**
     * Returns the value for the nodes of this site.
     *
     * @param upgrading whether a major upgrade is in progress
     */
    static LocalTopology of(Topology topology, KnownServers servers, boolean upgrading) {
        ClusterSpec spec = servers.effective();
        Map<String, LocalTopology.Address> nodes = new TreeMap<>();
        for (ClusterSpec.Node node : spec.nodes()) {
            ServerInstance server = servers.server(node.name());
            String route = servers.identities().address(topology.primary(), node.name());
            nodes.put(
                    node.name(),
                    new LocalTopology.Address(
                            server == null ? "" : server.socket(),
                            Conninfo.withHostaddr(
                                    Conninfo.forReplicationLogin(spec, node.name()),
                                    route != null ? route : numericAddress(server))));
        }
        String obstacle = upgrading ? "a major upgrade is in progress" : null;
        return new LocalTopology(
                topology.epoch(),
                topology.primary(),
                Objects.requireNonNullElse(servers.identities().system(), ""),
                nodes,
                spec.sites() != null ? "the cluster has two sites" : obstacle);
    }

    private static @Nullable String numericAddress(@Nullable ServerInstance server) {
        return server == null || server.peer().isEmpty() ? null : server.peer();
    }

    private boolean store(NodeAccess access, String node, Stored wanted) {
        try {
            Optional<ControlSession> opened = access.openControlIfFree(node);
            if (opened.isEmpty()) {
                return false;
            }
            try (ControlSession control = opened.get()) {
                Map<String, String> found =
                        control.fileSettings(LocalTopology.SETTING, StartOverride.SETTING);
                Json.readIfValid(found.get(StartOverride.SETTING), StartOverride.class)
                        .ifPresent(this::audit);
                if (!control.execute(GRANTED).isTrue()) {
                    LOG.infof(
                            "a node cannot start without etcd until grants.sql is run again node=%s",
                            node);
                    return false;
                }
                if (found.containsKey(StartOverride.SETTING)) {
                    control.reset(StartOverride.SETTING);
                }
                String json = Json.write(wanted.topology());
                if (!json.equals(found.get(LocalTopology.SETTING))) {
                    control.set(LocalTopology.SETTING, json);
                }
            }
            stored.put(node, wanted);
            return true;
        } catch (NodeException | HigherPromiseException e) {
            LOG.debugf(
                    "cannot store the topology on a node node=%s cause=%s", node, e.getMessage());
            return false;
        }
    }

    /** The entry has the override's ID, so a repeated attempt adds no second one. */
    private void audit(StartOverride override) {
        Requester requester =
                new Requester(
                        override.id(), override.author(), "self-declared", override.reason(), null);
        new AuditLog(decider.store(), decider.cluster())
                .commit(
                        OperationRecord.of(
                                OperationType.ALLOW_START,
                                requester,
                                override.at(),
                                override.node() + " may start without etcd"),
                        requester,
                        List.of());
    }
}
