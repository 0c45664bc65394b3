package io.pgbaton.operator.objects;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.pgbaton.operator.resource.BatonCluster;
import io.pgbaton.operator.resource.BatonClusterSpec;
import java.util.Map;

/**
 * A resource together with its sides and the installation's settings: everything from which a
 * cluster's objects are computed.
 */
public record Blueprint(BatonCluster resource, Installation installation, Sides sides) {

    /**
     * Keeps ArgoCD from pruning an object without an owner, which it claims by its label {@code
     * app.kubernetes.io/instance}.
     */
    public static final Map<String, String> NOT_PRUNED =
            Map.of(
                    "argocd.argoproj.io/sync-options",
                    "Prune=false,Delete=false",
                    "argocd.argoproj.io/compare-options",
                    "IgnoreExtraneous");

    /** Creates the blueprint of a new cluster. */
    public Blueprint(BatonCluster resource, Installation installation) {
        this(
                resource,
                installation,
                Sides.only(new Side(Names.of(resource), resource.getSpec().postgres(), true)));
    }

    /** Returns whether a major upgrade is requested or in progress. */
    public boolean upgrading() {
        return sides.inactive() != null || spec().postgres() > sides.active().version();
    }

    public Names names() {
        return Names.of(resource);
    }

    public BatonClusterSpec spec() {
        return resource.getSpec();
    }

    /** Returns the metadata of an object that Kubernetes deletes with the resource. */
    public ObjectMeta owned(String name) {
        return metadata(name)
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
        return metadata(name).withAnnotations(NOT_PRUNED).build();
    }

    private ObjectMetaBuilder metadata(String name) {
        return new ObjectMetaBuilder()
                .withName(name)
                .withNamespace(names().namespace())
                .withLabels(names().labels());
    }
}
