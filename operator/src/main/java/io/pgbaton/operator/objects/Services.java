package io.pgbaton.operator.objects;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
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
        all.add(pools(blueprint, names.object(READ_WRITE)).build());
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
                nodes(blueprint, names.object(READ_ONLY), Map.of("pgbaton.io/reads", "yes"))
                        .build());
        all.add(
                nodes(blueprint, names.object(PRIMARY), Map.of("pgbaton.io/role", "primary"))
                        .build());
        // Each node has its own Service, so its address stays the same when its pod is replaced.
        for (int number = 0; number < blueprint.spec().nodes(); number++) {
            String node = names.node(number);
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
