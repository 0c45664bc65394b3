package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.objects.SecretData;
import io.pgbaton.operator.objects.Secrets;
import io.pgbaton.operator.postgres.Roles;
import io.pgbaton.operator.resource.BatonCluster;
import io.pgbaton.operator.resource.NotAccepted;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Generates and replaces the passwords of pgbaton's own roles in one cluster. */
record OwnPasswords(KubernetesObjects objects, Blueprint blueprint) {

    /** Returns the passwords that the cluster's pods have now; none if they are not known. */
    Map<String, String> mounted() {
        return objects.secretValues(
                blueprint.owned(blueprint.names().object(Secrets.MOUNTED_PASSWORDS)));
    }

    /**
     * Returns the passwords that the cluster should have. They are generated for a cluster without
     * volumes, and otherwise only on request.
     *
     * @throws NotAccepted if their Secret is missing, or a pod could not load new ones
     */
    Map<String, String> wanted(Volumes volumes) {
        ObjectMeta metadata = blueprint.kept(blueprint.names().object(Secrets.PASSWORDS));
        Optional<Secret> existing = objects.findOwn(SecretData.secret(metadata, Map.of()));
        if (blueprint.resource().newPasswordsRequested()) {
            // Without any Secret to start from, the pods cannot be replaced first.
            if (existing.isPresent() || !mounted().isEmpty()) {
                requireNoPodMounts(metadata.getName());
            }
            existing.ifPresent(secret -> objects.client().resource(secret).delete());
            Map<String, String> passwords = generate(metadata);
            objects.annotate(blueprint.resource(), BatonCluster.NEW_PASSWORDS, null);
            return passwords;
        }
        if (existing.isEmpty() && !volumes.exist()) {
            return generate(metadata);
        }
        existing.ifPresent(secret -> objects.ensureAnnotations(secret, Blueprint.NOT_PRUNED));
        return existing.map(SecretData::values)
                .filter(passwords -> passwords.keySet().containsAll(Roles.ALL_KEYS))
                .orElseThrow(() ->
                        new NotAccepted(
                                "PasswordsMissing",
                                "Secret %s is missing or incomplete; restore it, or set new passwords: kubectl annotate batoncluster %s %s=yes"
                                        .formatted(
                                                metadata.getName(),
                                                blueprint.names().name(),
                                                BatonCluster.NEW_PASSWORDS)));
    }

    private Map<String, String> generate(ObjectMeta metadata) {
        Map<String, String> passwords =
                Roles.ALL_KEYS.stream()
                        .collect(Collectors.toMap(key -> key, _ -> SecretData.random()));
        objects.client()
                .resource(SecretData.secret(metadata, passwords).edit().withImmutable(true).build())
                .create();
        return passwords;
    }

    /**
     * Pods of earlier versions mount the immutable Secret itself, which a kubelet never reads
     * again.
     */
    private void requireNoPodMounts(String secret) {
        Names names = blueprint.names();
        List<String> outdated =
                objects
                        .pods(names.namespace(), Map.of(Names.CLUSTER_LABEL, names.cluster()))
                        .stream()
                        .filter(pod ->
                                pod.getSpec().getVolumes().stream()
                                        .anyMatch(volume ->
                                                volume.getSecret() != null
                                                        && secret.equals(
                                                                volume.getSecret()
                                                                        .getSecretName())))
                        .map(pod -> pod.getMetadata().getName())
                        .toList();
        if (!outdated.isEmpty()) {
            throw new NotAccepted(
                    "PodsOutdated",
                    "these pods are from an earlier version, and cannot load new passwords: %s; delete them one at a time, each after the previous one is ready again"
                            .formatted(String.join(", ", outdated)));
        }
    }
}
