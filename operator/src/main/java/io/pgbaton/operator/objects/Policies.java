package io.pgbaton.operator.objects;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Builds a cluster's disruption budgets, its NetworkPolicy, and the coordinators' permissions in
 * its namespace.
 */
public final class Policies {

    /** The budget that makes a drain of the primary wait during a major upgrade. */
    public static final String PUBLISHER = "upgrade";

    private Policies() {}

    public static List<HasMetadata> of(Blueprint blueprint) {
        Names names = blueprint.names();
        String publisher = blueprint.sides().publisher();
        List<HasMetadata> all = new ArrayList<>();
        all.add(coordinators(blueprint));
        all.add(budget(blueprint, names.pools(), Names.PGBOUNCER));
        List<String> nodes = blueprint.sides().active().nodes(blueprint.spec().nodes());
        if (blueprint.sides().inactive() == null) {
            all.add(budget(blueprint, names.name(), Names.POSTGRES));
        } else if (publisher == null) {
            // The primary of the inactive side is never ready, and would use up the budget.
            all.add(budget(blueprint, names.name(), nodes, nodes.size() - 1));
        } else {
            // Kubernetes refuses to evict a pod that two budgets select, instead of waiting.
            List<String> standbys = new ArrayList<>(nodes);
            standbys.remove(publisher);
            all.add(budget(blueprint, names.name(), standbys, standbys.size() - 1));
            all.add(budget(blueprint, names.object(PUBLISHER), List.of(publisher), 1));
        }
        return all;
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
                .withSelector(Pods.matching(blueprint.names().selector(component)))
                .endSpec()
                .build();
    }

    private static PodDisruptionBudget budget(
            Blueprint blueprint, String name, List<String> pods, int available) {
        return new PodDisruptionBudgetBuilder()
                .withMetadata(blueprint.owned(name))
                .withNewSpec()
                .withNewMinAvailable(available)
                .withNewSelector()
                .withMatchLabels(blueprint.names().selector(Names.POSTGRES))
                .addNewMatchExpression()
                .withKey("statefulset.kubernetes.io/pod-name")
                .withOperator("In")
                .withValues(pods)
                .endMatchExpression()
                .endSelector()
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
        NetworkPolicy policy =
                new NetworkPolicyBuilder()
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
        // A rule without sources would admit everyone.
        return blueprint.installation().metricsFrom().isEmpty()
                ? policy
                : policy.edit()
                        .editSpec()
                        .addNewIngress()
                        .withFrom(blueprint.installation().metricsFrom())
                        .addNewPort()
                        .withNewPort(ExporterContainer.PORT)
                        .endPort()
                        .endIngress()
                        .endSpec()
                        .build();
    }

    private static LabelSelector matching(String label, String value) {
        return Pods.matching(Map.of(label, value));
    }
}
