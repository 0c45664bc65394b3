package io.pgbaton.operator.cluster;

import io.pgbaton.operations.removal.ClusterSuspension;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.resource.BatonCluster;

/**
 * Stops the cluster of a deleted resource. Its volumes, its passwords and its state in etcd remain.
 */
public record Teardown(ControlPlane plane, BatonCluster resource) {

    /**
     * Takes the next step, and returns whether Kubernetes may now delete the resource and the
     * objects that it owns.
     */
    public boolean advance() {
        Names names = Names.of(resource);
        if (!new ClusterSuspension(plane.store(), names.cluster())
                .advance(
                        Declaration.requester(resource, "the resource was deleted"),
                        plane.clock().instant())) {
            return false;
        }
        plane.users().deleteCluster(names);
        new SystemSecrets(plane.objects(), plane.installation()).withdraw(names);
        return true;
    }
}
