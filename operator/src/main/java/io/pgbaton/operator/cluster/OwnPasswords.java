package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.SecretData;
import io.pgbaton.operator.objects.Secrets;
import io.pgbaton.operator.postgres.Roles;
import io.pgbaton.operator.resource.BatonCluster;
import io.pgbaton.operator.resource.NotAccepted;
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
     * @throws NotAccepted if their Secret is missing
     */
    Map<String, String> wanted(Volumes volumes) {
        ObjectMeta metadata = blueprint.kept(blueprint.names().object(Secrets.PASSWORDS));
        Optional<Secret> existing = objects.findOwn(SecretData.secret(metadata, Map.of()));
        if (blueprint.resource().newPasswordsRequested()) {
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
}
