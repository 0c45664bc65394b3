package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.ConfigFiles;
import io.pgbaton.operator.resource.BatonCluster;
import java.util.Map;

/**
 * Migrates {@code pgbouncer.resetAfterTransaction} of a resource from 0.7.0. The API server has
 * stored that version's default, {@code false}, as if the user had written it.
 */
final class StoredResetDefault {

    private static final String FIELD = "resetAfterTransaction";
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    /** No later operator writes this line, so a resource is migrated only once. */
    private static final String EARLIER_SETTING = "server_reset_query = DISCARD ALL";

    private StoredResetDefault() {}

    /**
     * Turns the reset on, unless the user has declared the field. Call this before the ConfigMaps
     * are written.
     */
    static void migrate(KubernetesObjects objects, Blueprint blueprint) {
        BatonCluster resource = blueprint.resource();
        if (!blueprint.spec().pgbouncer().resetAfterTransaction()
                && !isDeclared(resource)
                && objects.findOwn(ConfigFiles.pgbouncer(blueprint))
                        .filter(StoredResetDefault::isFromEarlierVersion)
                        .isPresent()) {
            objects.patch(resource, Map.of("spec", Map.of("pgbouncer", Map.of(FIELD, true))));
        }
    }

    private static boolean isFromEarlierVersion(ConfigMap settings) {
        return settings.getData().values().stream()
                .anyMatch(file -> file.contains(EARLIER_SETTING));
    }

    /** Only an apply records what was written. Any other request also owns the defaults. */
    private static boolean isDeclared(BatonCluster resource) {
        return resource.annotation(LAST_APPLIED).orElse("").contains('"' + FIELD + '"')
                || resource.getMetadata().getManagedFields().stream()
                        .filter(entry -> "Apply".equals(entry.getOperation()))
                        .anyMatch(entry ->
                                String.valueOf(entry.getFieldsV1()).contains("f:" + FIELD));
    }
}
