package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.ConfigFiles;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.objects.NodeSet;
import io.pgbaton.operator.objects.Policies;
import io.pgbaton.operator.objects.PoolSet;
import io.pgbaton.operator.objects.Services;
import io.pgbaton.operator.objects.Side;
import io.pgbaton.operator.resource.NotAccepted;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies a cluster's StatefulSets, Services and policies. They are computed first, so an invalid
 * resource changes none.
 */
final class Workloads {

    private final KubernetesObjects objects;
    private final Blueprint blueprint;
    private final List<StatefulSet> sets = new ArrayList<>();
    private final List<Service> services;

    /**
     * Computes the objects.
     *
     * @throws NotAccepted if the resource is invalid, or its pods could not be created
     */
    Workloads(KubernetesObjects objects, Blueprint blueprint) {
        this.objects = objects;
        this.blueprint = blueprint;
        for (Side side : blueprint.sides().all()) {
            StatefulSet nodes = NodeSet.of(blueprint, side);
            objects.findOwn(nodes).ifPresent(existing -> NodeSet.keepFrom(existing, nodes));
            sets.add(nodes);
        }
        sets.add(PoolSet.of(blueprint));
        services = Services.of(blueprint);
        requireReferencedObjects();
    }

    /** Without them, Kubernetes would not replace the first pod that a rollout deletes. */
    private void requireReferencedObjects() {
        KubernetesClient client = objects.client();
        String account = blueprint.spec().serviceAccountName();
        if (account != null
                && client.serviceAccounts()
                                .inNamespace(blueprint.names().namespace())
                                .withName(account)
                                .get()
                        == null) {
            throw NotAccepted.invalid(
                    "spec.serviceAccountName",
                    "the ServiceAccount "
                            + account
                            + " does not exist; create it, or correct its name");
        }
        String priority = blueprint.spec().priorityClassName();
        if (priority != null
                && client.scheduling().v1().priorityClasses().withName(priority).get() == null) {
            throw NotAccepted.invalid(
                    "spec.priorityClassName",
                    "the PriorityClass "
                            + priority
                            + " does not exist; create it, or correct its name");
        }
    }

    void applyPoliciesAndServices() {
        if (blueprint.installation().networkPolicies()) {
            objects.apply(Policies.network(blueprint));
        } else {
            objects.deleteOwn(Policies.network(blueprint));
        }
        if (blueprint.sides().publisher() == null) {
            objects.deleteOwn(
                    new PodDisruptionBudgetBuilder()
                            .withMetadata(
                                    blueprint.owned(blueprint.names().object(Policies.PUBLISHER)))
                            .build());
        }
        Policies.of(blueprint).forEach(objects::apply);
        services.forEach(service -> objects.apply(service, Services::keepFrom));
    }

    void applyStatefulSets() {
        sets.forEach(objects::apply);
    }

    /** Deletes the objects of removed nodes and sides, except for their claims. */
    void deleteUnused() {
        Names names = blueprint.names();
        List<String> wanted = services.stream().map(Workloads::name).toList();
        List<Service> unused =
                objects
                        .client()
                        .services()
                        .inNamespace(names.namespace())
                        .withLabels(names.labels())
                        .list()
                        .getItems()
                        .stream()
                        .filter(service ->
                                !wanted.contains(name(service))
                                        && Side.ofNode(names, name(service), Side.UNSTATED)
                                                .isPresent())
                        .toList();
        // The Services go last, because they show which sides are left to delete.
        for (Side side : blueprint.sides().unused()) {
            if (unused.stream().map(Workloads::name).anyMatch(side::has)) {
                objects.deleteOwn(
                        new StatefulSetBuilder()
                                .withMetadata(blueprint.owned(side.name()))
                                .build());
                objects.deleteOwn(
                        new ConfigMapBuilder()
                                .withMetadata(blueprint.owned(ConfigFiles.name(side)))
                                .build());
            }
        }
        unused.forEach(service -> objects.client().resource(service).delete());
    }

    private static String name(Service service) {
        return service.getMetadata().getName();
    }
}
