package io.pgbaton.operator.objects;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import java.util.List;

/**
 * Builds a cluster's disruption budgets, its NetworkPolicy, and the coordinators' permissions in
 * its namespace.
 */
public final class Policies {

    private Policies() {}

    public static List<HasMetadata> of(Blueprint blueprint) {
        Names names = blueprint.names();
        return List.of(
                coordinators(blueprint),
                budget(blueprint, names.name(), Names.POSTGRES),
                budget(blueprint, names.pools(), Names.PGBOUNCER));
    }

    /**
     * The primary has no budget of its own, which would block every drain of its host. It switches
     * over when it is evicted.
     */
    private static PodDisruptionBudget budget(Blueprint blueprint, String name, String component) {
        return new PodDisruptionBudgetBuilder()
                .withMetadata(blueprint.owned(name))
                .withNewSpec()
                .withNewMaxUnavailable(1)
                .withSelector(Pods.selector(blueprint.names(), component))
                .endSpec()
                .build();
    }

    private static RoleBinding coordinators(Blueprint blueprint) {
        return new RoleBindingBuilder()
                .withMetadata(blueprint.owned(blueprint.names().object("coordinator")))
                .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", "pgbaton-coordinator")
                .addNewSubject()
                .withKind("ServiceAccount")
                .withName("failover-coordinator")
                .withNamespace(blueprint.installation().namespace())
                .endSubject()
                .build();
    }

    /**
     * Admits the cluster's own pods to all ports, and its namespace and the control plane to
     * PostgreSQL and PgBouncer.
     */
    public static NetworkPolicy network(Blueprint blueprint) {
        Names names = blueprint.names();
        LabelSelector own = matching(Names.CLUSTER_LABEL, names.cluster());
        return new NetworkPolicyBuilder()
                .withMetadata(blueprint.owned(names.object("ingress")))
                .withNewSpec()
                .withPodSelector(own)
                .withPolicyTypes("Ingress")
                .addNewIngress()
                .addNewFrom()
                .withPodSelector(own)
                .endFrom()
                .endIngress()
                .addNewIngress()
                .addNewFrom()
                .withPodSelector(new LabelSelector())
                .endFrom()
                .addNewFrom()
                .withNamespaceSelector(
                        matching(
                                "kubernetes.io/metadata.name",
                                blueprint.installation().namespace()))
                .withPodSelector(matching("app.kubernetes.io/part-of", "pgbaton"))
                .endFrom()
                .addNewPort()
                .withNewPort(Services.POSTGRES_PORT)
                .endPort()
                .addNewPort()
                .withNewPort(Services.POOL_PORT)
                .endPort()
                .endIngress()
                .endSpec()
                .build();
    }

    private static LabelSelector matching(String label, String value) {
        return new LabelSelectorBuilder().addToMatchLabels(label, value).build();
    }
}
