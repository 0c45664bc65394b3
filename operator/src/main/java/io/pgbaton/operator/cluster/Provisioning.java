package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.objects.NodeSet;
import io.pgbaton.operator.objects.Policies;
import io.pgbaton.operator.objects.PoolSet;
import io.pgbaton.operator.objects.SecretData;
import io.pgbaton.operator.objects.Secrets;
import io.pgbaton.operator.objects.Services;
import io.pgbaton.operator.pki.Authority;
import io.pgbaton.operator.pki.Subject;
import io.pgbaton.operator.postgres.Roles;
import io.pgbaton.operator.resource.BatonClusterSpec;
import io.pgbaton.operator.resource.NotAccepted;
import io.pgbaton.operator.status.Finding;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Creates or updates the objects of one resource, and its cluster file. Every step can be repeated.
 */
record Provisioning(ControlPlane plane, Blueprint blueprint) {

    /**
     * Applies the resource, and returns the condition Accepted.
     *
     * @param onStored called if the pods' files have been stored
     */
    Finding run(Consumer<MountedFiles.Stored> onStored) {
        try {
            return apply(onStored);
        } catch (NotAccepted e) {
            return Finding.no(e.reason(), String.valueOf(e.getMessage()));
        } catch (KubernetesClientException e) {
            boolean rejected =
                    e.getCode() == HttpURLConnection.HTTP_FORBIDDEN || e.getCode() == 422;
            return rejected
                    ? Finding.no("Rejected", KubernetesObjects.message(e))
                    : Finding.unknown("KubernetesUnavailable", KubernetesObjects.message(e));
        } catch (StoreUnavailable e) {
            return Finding.unknown("EtcdUnavailable", String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            return Finding.unknown("OperatorError", e.toString());
        }
    }

    private Finding apply(Consumer<MountedFiles.Stored> onStored) {
        KubernetesObjects objects = plane.objects();
        Names names = blueprint.names();
        Volumes volumes = Volumes.of(objects, blueprint);
        // Volumes are enlarged first, because a full disk may be the reason why everything else
        // fails.
        Optional<NotAccepted> notEnlarged = volumes.enlargeTo(blueprint.spec().storage().size());
        Declaration declaration = Declaration.of(plane, blueprint);
        StatefulSet nodes = NodeSet.of(blueprint);
        // Kubernetes allows no change of the claim template. A claim that is created from an older
        // one is enlarged later.
        objects.findOwn(nodes).ifPresent(existing -> keepClaimTemplate(existing, nodes));

        Map<String, String> passwords = passwords(volumes);
        plane.users().ensureCluster(names);
        Authority authority = plane.authority().get();
        certificate(Secrets.NODE_TLS, Secrets.nodes(names), authority);
        certificate(Secrets.POOL_TLS, Secrets.pools(names), authority);
        if (blueprint.spec().backup() != null) {
            certificate(Secrets.SCHEDULER_TLS, Secrets.scheduler(names), authority);
        }
        MountedFiles files =
                new MountedFiles(plane, blueprint, passwords, declaration.hasData(volumes));
        Stream.of(Policies.of(blueprint), Services.of(blueprint))
                .<HasMetadata>flatMap(List::stream)
                .forEach(objects::apply);

        new SystemSecrets(objects, plane.installation().namespace()).share(names, passwords);
        // The file comes before the pods: a new node must be declared when it starts, and a node is
        // removed only if the file may drop it.
        declaration.store(volumes);
        MountedFiles.Stored stored = files.store();
        onStored.accept(stored);
        objects.apply(nodes);
        objects.apply(PoolSet.of(blueprint));
        deleteServicesOfRemovedNodes();
        if (blueprint.spec().backup() == null) {
            new BackupScheduling(plane, blueprint).remove();
        }
        if (notEnlarged.isPresent()) {
            throw notEnlarged.get();
        }
        return Finding.yes(
                "Applied",
                "The resource has been applied."
                        + (stored.restoreIgnored()
                                ? " The cluster already exists, so spec.restore has no effect: remove it, or see \"Disaster recovery\" in docs/kubernetes-backups.md."
                                : ""));
    }

    private static void keepClaimTemplate(StatefulSet existing, StatefulSet wanted) {
        wanted.getSpec()
                .getVolumeClaimTemplates()
                .getFirst()
                .setSpec(existing.getSpec().getVolumeClaimTemplates().getFirst().getSpec());
    }

    /**
     * Returns the cluster's passwords, and generates them only if no volume can hold a database
     * with others.
     */
    private Map<String, String> passwords(Volumes volumes) {
        ObjectMeta metadata = blueprint.kept(blueprint.names().object(Secrets.PASSWORDS));
        Map<String, String> passwords = plane.objects().secretValues(metadata);
        if (passwords.isEmpty() && !volumes.exist()) {
            passwords =
                    Roles.ALL_KEYS.stream()
                            .collect(Collectors.toMap(key -> key, _ -> SecretData.random()));
            // The roles get their passwords only once, so an edit would lock pgbaton out.
            plane.objects()
                    .client()
                    .resource(
                            SecretData.secret(metadata, passwords)
                                    .edit()
                                    .withImmutable(true)
                                    .build())
                    .create();
        }
        if (!passwords.keySet().containsAll(Roles.ALL_KEYS)) {
            throw new NotAccepted(
                    "PasswordsMissing",
                    "Secret %s is missing or incomplete; restore it, or delete it and the cluster's volumes to start with an empty database"
                            .formatted(metadata.getName()));
        }
        return passwords;
    }

    private void certificate(String suffix, Subject subject, Authority authority) {
        plane.objects()
                .updateSecret(
                        blueprint.owned(blueprint.names().object(suffix)),
                        files -> authority.issue(subject, files, plane.clock().instant()));
    }

    private void deleteServicesOfRemovedNodes() {
        Names names = blueprint.names();
        KubernetesClient client = plane.objects().client();
        Set<String> removed =
                IntStream.range(blueprint.spec().nodes(), BatonClusterSpec.MOST_PODS)
                        .mapToObj(names::node)
                        .collect(Collectors.toSet());
        client
                .services()
                .inNamespace(names.namespace())
                .withLabels(names.labels())
                .list()
                .getItems()
                .stream()
                .filter(service -> removed.contains(service.getMetadata().getName()))
                .forEach(service -> client.resource(service).delete());
    }
}
