package io.pgbaton.operator.objects;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.pgbaton.operator.resource.BatonCluster;
import io.pgbaton.operator.resource.BatonClusterSpec;

/**
 * A resource together with the installation's settings: everything from which a cluster's objects
 * are computed.
 */
public record Blueprint(BatonCluster resource, Installation installation) {

    public Names names() {
        return Names.of(resource);
    }

    public BatonClusterSpec spec() {
        return resource.getSpec();
    }

    /** Returns the metadata of an object that Kubernetes deletes with the resource. */
    public ObjectMeta owned(String name) {
        return new ObjectMetaBuilder(kept(name))
                .addNewOwnerReference()
                .withApiVersion(resource.getApiVersion())
                .withKind(resource.getKind())
                .withName(resource.getMetadata().getName())
                .withUid(resource.getMetadata().getUid())
                .withController(true)
                .endOwnerReference()
                .build();
    }

    /** Returns the metadata of an object that outlives the resource. */
    public ObjectMeta kept(String name) {
        return new ObjectMetaBuilder()
                .withName(name)
                .withNamespace(names().namespace())
                .withLabels(names().labels())
                .build();
    }
}
