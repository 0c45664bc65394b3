package io.pgbaton.operator;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.operator.cluster.ControlPlane;
import io.pgbaton.operator.cluster.ManagedCluster;
import io.pgbaton.operator.cluster.Teardown;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.resource.BatonCluster;
import io.pgbaton.operator.resource.BatonClusterStatus;
import io.pgbaton.operator.status.Observation;
import io.pgbaton.operator.status.StatusReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * The controller of BatonCluster resources. It polls a cluster that is changing or unhealthy,
 * because only the health-monitors know the nodes' state. Watches tell when a healthy one changes.
 */
@ControllerConfiguration(name = "batoncluster", finalizerName = "pgbaton.io/cluster")
public class BatonClusterReconciler implements Reconciler<BatonCluster>, Cleaner<BatonCluster> {

    private static final Logger LOG = Logger.getLogger(BatonClusterReconciler.class);
    private static final Duration POLL = Duration.ofSeconds(5);

    private final OperatorService service;
    private final Map<String, ManagedCluster> byUid = new ConcurrentHashMap<>();

    BatonClusterReconciler(OperatorService service) {
        this.service = service;
    }

    @Override
    public UpdateControl<BatonCluster> reconcile(
            BatonCluster resource, Context<BatonCluster> context) {
        ControlPlane plane = service.controlPlane();
        Instant now = plane.clock().instant();
        ManagedCluster cluster =
                byUid.computeIfAbsent(
                        resource.getMetadata().getUid(), _ -> new ManagedCluster(plane));
        Optional<?> versions =
                plane.changes()
                        .versions(Names.of(resource).cluster())
                        .map(watched ->
                                List.of(
                                        watched,
                                        plane.hosts().version(),
                                        plane.authority().version(),
                                        resource.getMetadata().getResourceVersion()));
        if (cluster.quietPeriod().lasts(versions, now)) {
            return UpdateControl.<BatonCluster>noUpdate().rescheduleAfter(POLL);
        }
        Observation seen = cluster.reconcile(resource);
        BatonClusterStatus status = new StatusReport(seen).forResource(resource, now);
        if (status.equals(resource.getStatus())) {
            if (status.settled()) {
                cluster.quietPeriod().begin(versions, now);
            }
            return UpdateControl.<BatonCluster>noUpdate().rescheduleAfter(POLL);
        }
        cluster.events()
                .between(resource.getStatus(), status)
                .forEach(notice ->
                        plane.objects()
                                .report(
                                        resource,
                                        notice.warning(),
                                        notice.reason(),
                                        notice.message(),
                                        now));
        // The patch has nothing but the status, so the operator never owns a field of the spec.
        BatonCluster patch = new BatonCluster();
        patch.setMetadata(
                new ObjectMetaBuilder()
                        .withNamespace(resource.getMetadata().getNamespace())
                        .withName(resource.getMetadata().getName())
                        .build());
        patch.setStatus(status);
        return UpdateControl.patchStatus(patch).rescheduleAfter(POLL);
    }

    /** Keeps polling after an error. The default retries would end after a few attempts. */
    @Override
    public ErrorStatusUpdateControl<BatonCluster> updateErrorStatus(
            BatonCluster resource, Context<BatonCluster> context, Exception e) {
        LOG.warnf(
                "reconciliation failed namespace=%s name=%s cause=%s",
                resource.getMetadata().getNamespace(),
                resource.getMetadata().getName(),
                e.toString());
        return ErrorStatusUpdateControl.<BatonCluster>noStatusUpdate().rescheduleAfter(POLL);
    }

    @Override
    public DeleteControl cleanup(BatonCluster resource, Context<BatonCluster> context) {
        byUid.remove(resource.getMetadata().getUid());
        try {
            if (new Teardown(service.controlPlane(), resource).advance()) {
                return DeleteControl.defaultDelete();
            }
            return DeleteControl.noFinalizerRemoval().rescheduleAfter(Duration.ofSeconds(1));
        } catch (StoreUnavailable | KubernetesClientException e) {
            LOG.warnf(
                    "deletion is delayed namespace=%s name=%s cause=%s",
                    resource.getMetadata().getNamespace(),
                    resource.getMetadata().getName(),
                    e.getMessage());
            return DeleteControl.noFinalizerRemoval().rescheduleAfter(POLL);
        }
    }
}
