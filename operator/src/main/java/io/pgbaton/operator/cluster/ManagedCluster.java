package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.text.Failures;
import io.pgbaton.operations.pod.PodReport;
import io.pgbaton.operations.status.ClusterStatus;
import io.pgbaton.operations.status.StatusReader;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.objects.Side;
import io.pgbaton.operator.resource.BatonCluster;
import io.pgbaton.operator.status.BackupStatus;
import io.pgbaton.operator.status.Finding;
import io.pgbaton.operator.status.ImportStatus;
import io.pgbaton.operator.status.Observation;
import io.pgbaton.operator.status.PodGroup;
import io.pgbaton.operator.status.PodResults;
import io.pgbaton.operator.status.Rollout;
import io.pgbaton.operator.status.StatusEvents;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    private static final Duration REAPPLY_INTERVAL = Duration.ofMinutes(1);

    private static final Finding NOT_DECLARED =
            Finding.unknown(
                    "NotDeclared",
                    "The cluster is not declared in etcd; see the condition Accepted.");

    private final ControlPlane controlPlane;
    private final RolloutSteps steps;
    private final QuietPeriod quietPeriod = new QuietPeriod();
    private final StatusEvents events = new StatusEvents();
    private final PodMetadata metadata;
    private final NodePlacement placement;
    private MountedFiles.@Nullable Stored files;
    private @Nullable Applied applied;

    /** The last known active side, for the times when etcd is unavailable. */
    private @Nullable Side active;

    private record Applied(String version, Instant at, Finding result) {}

    public ManagedCluster(ControlPlane controlPlane) {
        this.controlPlane = controlPlane;
        this.metadata = new PodMetadata(controlPlane.objects());
        this.steps = new RolloutSteps(controlPlane);
        this.placement = new NodePlacement(controlPlane);
    }

    public QuietPeriod quietPeriod() {
        return quietPeriod;
    }

    public StatusEvents events() {
        return events;
    }

    public Observation reconcile(BatonCluster resource) {
        Names names = Names.of(resource);
        if (!controlPlane.installation().manages(names.namespace())) {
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
                controlPlane
                        .objects()
                        .pods(names.namespace(), Map.of(Names.CLUSTER_LABEL, names.cluster()));
        Finding unavailable = NOT_DECLARED;
        try {
            controlPlane.hosts().placement().ifPresent(hosts -> metadata.labelZones(pods, hosts));
            if (DeclaredFile.of(controlPlane.store(), names.cluster()).current().isPresent()) {
                return observe(RecordedSides.of(controlPlane, resource), accepted, pods);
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
                            "The operator cannot observe or update the cluster: "
                                    + Failures.reason(e, LOG));
        }
        return Observation.unknown(
                accepted,
                group(names, active == null ? names.name() : active.name(), pods),
                group(names, names.pools(), pods),
                unavailable);
    }

    private Observation observe(RecordedSides recorded, Finding accepted, List<Pod> all) {
        Blueprint blueprint = recorded.blueprint();
        BatonCluster resource = blueprint.resource();
        Names names = blueprint.names();
        Side side = blueprint.sides().active();
        active = side;
        List<Pod> pods = all.stream().filter(pod -> side.has(pod.getMetadata().getName())).toList();
        PodGroup nodes = group(names, side.name(), pods);
        PodGroup pools = group(names, names.pools(), all);
        ClusterStatus status =
                new StatusReader(
                                addresses ->
                                        controlPlane
                                                .monitors()
                                                .fetchCluster(addresses, names.cluster()),
                                controlPlane.clock().instant())
                        .read(controlPlane.store(), names.cluster());
        Optional<MountedFiles.Stored> stored = Optional.ofNullable(files);
        Optional<Topology> topology = Optional.ofNullable(status.topology());
        boolean adopted = topology.isPresent();
        Map<String, PodReport> reports = PodReport.readAll(controlPlane.store(), names.cluster());
        Optional<Finding> importing =
                new ImportStatus(reports.get(PodReport.IMPORT))
                        .pending()
                        .filter(_ ->
                                blueprint.spec().importFrom() != null
                                        || stored.filter(MountedFiles.Stored::importing)
                                                .isPresent());
        // For example, no node may create a database once the cluster has been adopted.
        if (stored.filter(
                        current ->
                                (adopted && !current.hasData())
                                        || !current.sides().equals(blueprint.sides())
                                        || (current.importing() && importing.isEmpty()))
                .isPresent()) {
            applied = null;
        }
        stored.ifPresent(current -> metadata.refreshFiles(all, current.version(), adopted));
        BackupStatus backups =
                new BackupScheduling(controlPlane, blueprint)
                        .reconcile(
                                status,
                                pods,
                                stored.map(MountedFiles.Stored::location).orElse(null));
        PodResults results = new PodResults(pods, nodes, reports);
        VersionUpgrade upgrade = new VersionUpgrade(controlPlane, blueprint, recorded.upgrade());
        // An upgrade suspends rollouts, because it allows no switchover.
        Finding progressing = upgrade.open().map(upgrade::follow).orElse(null);
        if (progressing == null) {
            String misplaced =
                    topology.flatMap(known -> placement.misplaced(known, pods)).orElse(null);
            progressing =
                    steps.advance(
                            resource,
                            version(resource),
                            Rollout.of(status, results, pools, blueprint, misplaced),
                            all);
            if (progressing.isFalse() && accepted.isTrue() && importing.isEmpty()) {
                progressing =
                        upgrade.begin(status, nodes, reports.get(PodReport.UPGRADE))
                                .orElse(progressing);
            }
        }
        return new Observation(
                accepted,
                nodes,
                pools,
                status,
                side.version(),
                importing.orElse(null),
                NOT_DECLARED,
                progressing,
                topology.flatMap(known -> lostVolume(names, known, nodes))
                        .orElseGet(() ->
                                results.condition(
                                        adopted,
                                        stored.map(MountedFiles.Stored::version).orElse(null))),
                topology.flatMap(known ->
                                placement.examine(
                                        names.cluster(), known, pods, whenShort(blueprint)))
                        .orElse(null),
                backups);
    }

    private Finding apply(BatonCluster resource) {
        Instant now = controlPlane.clock().instant();
        Applied last = applied;
        if (last == null
                || !last.version().equals(version(resource))
                || !last.result().isTrue()
                || now.isAfter(last.at().plus(REAPPLY_INTERVAL))) {
            files = null;
            last =
                    new Applied(
                            version(resource),
                            now,
                            new Provisioning(controlPlane, resource).run(stored -> files = stored));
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
                        || !Volumes.isNewerThan(
                                controlPlane.objects(), names, primary, topology.since())
                ? Optional.empty()
                : Optional.of(
                        Finding.no(
                                "VolumeLost",
                                "The primary %s has a new volume, and does not start with an empty database. If no standby takes over, see docs/operate/kubernetes-secrets.md#lost-volumes."
                                        .formatted(primary)));
    }

    private String version(BatonCluster resource) {
        return Stream.of(
                        BatonCluster.RESTART,
                        BatonCluster.RECOVER,
                        BatonCluster.NEW_PASSWORDS,
                        BatonCluster.COMPLETE_IMPORT,
                        BatonCluster.UPGRADE)
                .map(name -> resource.annotation(name).map(value -> name + "=" + value).orElse(""))
                .collect(
                        Collectors.joining(
                                "/",
                                resource.getMetadata().getGeneration() + "/",
                                "/" + controlPlane.authority().version()));
    }

    private PodGroup group(Names names, String name, List<Pod> pods) {
        return controlPlane
                .objects()
                .statefulSet(names.namespace(), name, names.labels())
                .map(set -> PodGroup.of(set, pods))
                .orElse(PodGroup.NONE);
    }

    private static ClusterSpec.WhenShort whenShort(Blueprint blueprint) {
        return "degrade".equals(blueprint.spec().durability().get("whenShort"))
                ? ClusterSpec.WhenShort.DEGRADE
                : ClusterSpec.WhenShort.BLOCK;
    }
}
