package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.operations.audit.OperationResult;
import io.pgbaton.operations.audit.Requester;
import io.pgbaton.operations.pod.PodReport;
import io.pgbaton.operations.requests.EtcdOperations;
import io.pgbaton.operations.requests.OperationRequest;
import io.pgbaton.operations.requests.RequestFailedException;
import io.pgbaton.operations.status.ClusterStatus;
import io.pgbaton.operations.status.StatusReader;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.resource.BatonCluster;
import io.pgbaton.operator.status.BackupStatus;
import io.pgbaton.operator.status.Finding;
import io.pgbaton.operator.status.Observation;
import io.pgbaton.operator.status.PodGroup;
import io.pgbaton.operator.status.PodResults;
import io.pgbaton.operator.status.Rollout;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles one resource repeatedly: applies it, advances its rollout, and observes it. Used by
 * one thread at a time.
 */
public final class ManagedCluster {

    private static final Logger LOG = Logger.getLogger(ManagedCluster.class);

    /**
     * The interval at which an unchanged resource is applied again, to replace deleted objects,
     * renew certificates, and read the Secrets that it names.
     */
    private static final Duration REAPPLY = Duration.ofMinutes(1);

    private static final String UPDATING = "Updating";

    private final ControlPlane plane;
    private RequestPacing requests = new RequestPacing();
    private final QuietPeriod quiet = new QuietPeriod();
    private final PodMetadata metadata;
    private final NodePlacement placement;
    private MountedFiles.@Nullable Stored files;
    private @Nullable Applied applied;
    private @Nullable String lastRequest;

    private record Applied(String version, Instant at, Finding result) {}

    public ManagedCluster(ControlPlane plane) {
        this.plane = plane;
        this.metadata = new PodMetadata(plane.objects());
        this.placement = new NodePlacement(plane);
    }

    public QuietPeriod quietPeriod() {
        return quiet;
    }

    public Observation reconcile(BatonCluster resource) {
        Names names = Names.of(resource);
        if (!plane.installation().manages(names.namespace())) {
            String why =
                    "the operator has no permissions in this namespace; add "
                            + names.namespace()
                            + " to the chart's value namespaces";
            return Observation.unknown(
                    Finding.no("NamespaceNotAllowed", why),
                    PodGroup.NONE,
                    PodGroup.NONE,
                    Finding.unknown("NamespaceNotAllowed", why));
        }
        Finding accepted = apply(resource);
        List<Pod> pods =
                plane.objects()
                        .pods(names.namespace(), Map.of(Names.CLUSTER_LABEL, names.cluster()));
        PodGroup nodes = group(names, names.name(), pods);
        PodGroup pools = group(names, names.pools(), pods);
        Finding unavailable =
                Finding.unknown(
                        "NotDeclared",
                        "The cluster is not declared in etcd; see the condition Accepted.");
        try {
            plane.hosts().placement().ifPresent(hosts -> metadata.labelZones(pods, hosts));
            if (DeclaredFile.of(plane.store(), names.cluster()).current().isPresent()) {
                ClusterStatus status =
                        new StatusReader(
                                        addresses ->
                                                plane.monitors()
                                                        .fetchCluster(addresses, names.cluster()),
                                        plane.clock().instant())
                                .read(plane.store(), names.cluster());
                Optional<MountedFiles.Stored> stored = Optional.ofNullable(files);
                Optional<Topology> topology = Optional.ofNullable(status.topology());
                boolean adopted = topology.isPresent();
                if (adopted && stored.filter(current -> !current.hasData()).isPresent()) {
                    // From now on no node may create a database.
                    applied = null;
                }
                stored.ifPresent(
                        current -> metadata.refreshFiles(pods, current.version(), adopted));
                BackupStatus backups =
                        new BackupScheduling(plane, new Blueprint(resource, plane.installation()))
                                .reconcile(
                                        status,
                                        pods,
                                        stored.map(MountedFiles.Stored::location).orElse(null));
                PodResults results =
                        new PodResults(
                                pods, nodes, PodReport.readAll(plane.store(), names.cluster()));
                String misplaced =
                        topology.flatMap(known -> placement.misplaced(known, pods)).orElse(null);
                return new Observation(
                        accepted,
                        nodes,
                        pools,
                        status,
                        unavailable,
                        advance(
                                resource,
                                Rollout.of(status, results, pools, resource, misplaced),
                                pods),
                        topology.flatMap(known -> lostVolume(names, known, nodes))
                                .orElseGet(
                                        () ->
                                                results.condition(
                                                        adopted,
                                                        stored.map(MountedFiles.Stored::version)
                                                                .orElse(null))),
                        topology.flatMap(known -> placement.examine(names.cluster(), known, pods))
                                .orElse(null),
                        backups);
            }
        } catch (StoreUnavailable e) {
            unavailable =
                    Finding.unknown(
                            "EtcdUnavailable",
                            "etcd is unavailable, so no failover is possible and the cluster's state is unknown.");
        } catch (RuntimeException e) {
            unavailable =
                    Finding.unknown(
                            "OperatorError",
                            "The operator cannot observe or update the cluster: " + e.getMessage());
        }
        return Observation.unknown(accepted, nodes, pools, unavailable);
    }

    private Finding apply(BatonCluster resource) {
        Instant now = plane.clock().instant();
        Applied last = applied;
        if (last == null
                || !last.version().equals(version(resource))
                || !last.result().isTrue()
                || now.isAfter(last.at().plus(REAPPLY))) {
            files = null;
            last =
                    new Applied(
                            version(resource),
                            now,
                            new Provisioning(plane, new Blueprint(resource, plane.installation()))
                                    .run(stored -> files = stored));
            applied = last;
        }
        return last.result();
    }

    /**
     * A claim that is younger than the primary's term cannot have its data, unless it was restored.
     */
    private Optional<Finding> lostVolume(Names names, Topology topology, PodGroup nodes) {
        String primary = topology.primary();
        return nodes.names(PodGroup.Member::ready).contains(primary)
                        || !Volumes.isNewerThan(plane.objects(), names, primary, topology.since())
                ? Optional.empty()
                : Optional.of(
                        Finding.no(
                                "VolumeLost",
                                "The primary %s has a new volume, and does not start with an empty database. If no standby takes over, see docs/kubernetes-secrets.md#lost-volumes."
                                        .formatted(primary)));
    }

    private String version(BatonCluster resource) {
        return resource.getMetadata().getGeneration()
                + "/"
                + resource.restartMark()
                + "/"
                + resource.recoveryRequested()
                + "/"
                + resource.newPasswordsRequested()
                + "/"
                + plane.authority().version();
    }

    private PodGroup group(Names names, String name, List<Pod> pods) {
        StatefulSet set =
                plane.objects()
                        .client()
                        .apps()
                        .statefulSets()
                        .inNamespace(names.namespace())
                        .withName(name)
                        .get();
        return set == null
                        || !names.cluster()
                                .equals(set.getMetadata().getLabels().get(Names.CLUSTER_LABEL))
                ? PodGroup.NONE
                : PodGroup.of(set, pods);
    }

    /** Takes the next step of the rollout, and returns the condition Progressing. */
    private Finding advance(BatonCluster resource, Rollout rollout, List<Pod> pods) {
        Rollout.Step step = rollout.next();
        if (step instanceof Rollout.Step.Done) {
            // The same move after the next drain is not a repeated attempt.
            requests = new RequestPacing();
        }
        return switch (step) {
            case Rollout.Step.Done _ ->
                    plane.authority()
                            .progress()
                            .orElse(Finding.no("UpToDate", "No change is in progress."));
            case Rollout.Step.Wait(String why) ->
                    Finding.yes(
                            rollout.primary() == null ? "Creating" : UPDATING,
                            "Waiting: " + why + ".");
            case Rollout.Step.DeletePod(String name) -> {
                LOG.infof(
                        "deleting outdated pod namespace=%s pod=%s",
                        resource.getMetadata().getNamespace(), name);
                pods.stream()
                        .filter(pod -> pod.getMetadata().getName().equals(name))
                        .forEach(pod -> plane.objects().client().resource(pod).delete());
                yield Finding.yes(UPDATING, "Replacing the pod " + name + ".");
            }
            case Rollout.Step.Restart(String node) ->
                    request(
                            resource,
                            step,
                            "Restarting "
                                    + (node == null
                                            ? "the nodes to apply changed parameters"
                                            : node),
                            reason -> new OperationRequest.Restart(reason, false, node, null));
            case Rollout.Step.Move(String node) ->
                    request(
                            resource,
                            step,
                            "Restarting "
                                    + node
                                    + " to move it away from another node's host or zone",
                            reason -> new OperationRequest.Restart(reason, false, node, null));
            case Rollout.Step.SwitchOver(String to) ->
                    request(
                            resource,
                            step,
                            "Switching over to " + to + " before the primary's node is removed",
                            reason ->
                                    OperationRequest.Switchover.of(reason, false, to, null, null));
        };
    }

    private Finding request(
            BatonCluster resource,
            Rollout.Step step,
            String action,
            Function<@Nullable String, OperationRequest> request) {
        EtcdOperations operations =
                new EtcdOperations(plane.store(), Names.of(resource).cluster(), plane.clock());
        try {
            if (requests.tryAttempt(List.of(version(resource), step), plane.clock().instant())) {
                Requester by =
                        Declaration.requester(
                                resource,
                                step instanceof Rollout.Step.Move
                                        ? "two nodes share a host or zone"
                                        : "the resource was changed");
                lastRequest = operations.submit(request.apply(by.reason()), by.author()).id();
            }
            String failure =
                    Optional.ofNullable(lastRequest)
                            .map(operations::get)
                            .filter(
                                    last ->
                                            last.hasEnded()
                                                    && last.result() != OperationResult.SUCCEEDED)
                            .map(
                                    last ->
                                            " The last attempt failed, and will be repeated: "
                                                    + last.detail())
                            .orElse("");
            return Finding.yes(UPDATING, action + "." + failure);
        } catch (RequestFailedException e) {
            return Finding.yes(UPDATING, action + " is not possible now: " + e.getMessage());
        }
    }
}
