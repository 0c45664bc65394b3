package io.pgbaton.operator.objects;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.pgbaton.operator.resource.BatonClusterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Builds a cluster's Services. */
public final class Services {

    public static final String READ_WRITE = "rw";
    static final String READ_ONLY = "ro";
    static final String PRIMARY = "primary";
    static final String NODES = "nodes";
    static final int POSTGRES_PORT = 5432;
    static final int POOL_PORT = 6432;
    private static final int PGBACKREST_PORT = 8432;

    private Services() {}

    public static List<Service> of(Blueprint blueprint) {
        Names names = blueprint.names();
        List<Service> all = new ArrayList<>();
        all.add(exposed(blueprint, "readWrite", pools(blueprint, names.object(READ_WRITE))));
        // pgbaton reaches each admin console by name, before the pod is ready for clients.
        all.add(
                pools(blueprint, names.pools())
                        .editSpec()
                        .withClusterIP("None")
                        .withPublishNotReadyAddresses(true)
                        .endSpec()
                        .build());
        all.add(
                nodes(blueprint, names.object(NODES), Map.of())
                        .editSpec()
                        .withClusterIP("None")
                        .endSpec()
                        .build());
        all.add(
                exposed(
                        blueprint,
                        "readOnly",
                        nodes(
                                blueprint,
                                names.object(READ_ONLY),
                                Map.of("pgbaton.io/reads", "yes"))));
        all.add(
                exposed(
                        blueprint,
                        "primary",
                        nodes(
                                blueprint,
                                names.object(PRIMARY),
                                Map.of("pgbaton.io/role", "primary"))));
        // Each node has its own Service, so its address stays the same when its pod is replaced.
        for (String node :
                blueprint.sides().all().stream()
                        .flatMap(side -> side.nodes(blueprint.spec().nodes()).stream())
                        .toList()) {
            all.add(
                    nodes(blueprint, node, Map.of("statefulset.kubernetes.io/pod-name", node))
                            .editSpec()
                            .addNewPort()
                            .withName("pgbackrest")
                            .withPort(PGBACKREST_PORT)
                            .endPort()
                            .withPublishNotReadyAddresses(true)
                            .endSpec()
                            .build());
        }
        return all;
    }

    /**
     * Keeps the selector of the read-write Service, with which the coordinator excludes failed
     * pools.
     */
    public static void keepFrom(Service existing, Service wanted) {
        Map<String, String> selector = existing.getSpec().getSelector();
        if (selector.entrySet().containsAll(wanted.getSpec().getSelector().entrySet())) {
            wanted.getSpec().setSelector(selector);
        }
    }

    /** Applies an entry of {@code spec.services}. */
    private static Service exposed(Blueprint blueprint, String field, ServiceBuilder service) {
        BatonClusterSpec.Exposure exposure = blueprint.spec().services().get(field);
        return exposure == null
                ? service.build()
                : service.editMetadata()
                        .addToAnnotations(
                                PodSettings.checked(
                                        "spec.services." + field + ".annotations",
                                        exposure.annotations()))
                        .endMetadata()
                        .editSpec()
                        .withType(exposure.type())
                        .withLoadBalancerSourceRanges(exposure.loadBalancerSourceRanges())
                        .endSpec()
                        .build();
    }

    private static ServiceBuilder pools(Blueprint blueprint, String name) {
        return service(blueprint, name, Names.PGBOUNCER, POOL_PORT);
    }

    private static ServiceBuilder nodes(
            Blueprint blueprint, String name, Map<String, String> selector) {
        return service(blueprint, name, Names.POSTGRES, POSTGRES_PORT)
                .editSpec()
                .addToSelector(selector)
                .endSpec();
    }

    private static ServiceBuilder service(
            Blueprint blueprint, String name, String component, int port) {
        return new ServiceBuilder()
                .withMetadata(blueprint.owned(name))
                .withNewSpec()
                .withSelector(blueprint.names().selector(component))
                .addNewPort()
                .withName(component)
                .withPort(port)
                .endPort()
                .endSpec();
    }
}
