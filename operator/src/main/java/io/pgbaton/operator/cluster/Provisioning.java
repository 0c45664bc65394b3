package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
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
import io.pgbaton.operator.objects.Secrets;
import io.pgbaton.operator.objects.Services;
import io.pgbaton.operator.pki.Authority;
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
        OwnPasswords own = new OwnPasswords(objects, blueprint);
        Map<String, String> mounted = own.mounted();
        maintainCredentials(mounted);

        Declaration declaration = Declaration.of(plane, blueprint);
        StatefulSet nodes = NodeSet.of(blueprint);
        objects.findOwn(nodes).ifPresent(existing -> NodeSet.keepFrom(existing, nodes));

        Map<String, String> passwords = own.wanted(volumes);
        plane.users().ensureCluster(names);

        boolean hasData = declaration.hasData(volumes);
        volumes.annotate(hasData);
        MountedFiles files =
                new MountedFiles(
                        plane,
                        blueprint,
                        passwords,
                        declaration.file().spec().parameters(),
                        hasData);
        if (plane.installation().networkPolicies()) {
            objects.apply(Policies.network(blueprint));
        } else {
            objects.deleteOwn(Policies.network(blueprint));
        }
        Stream.of(Policies.of(blueprint), Services.of(blueprint))
                .<HasMetadata>flatMap(List::stream)
                .forEach(objects::apply);

        // The file comes before the pods: a new node must be declared when it starts, and a node is
        // removed only if the file may drop it.
        declaration.store(volumes);
        MountedFiles.Stored stored = files.store();
        if (!passwords.equals(mounted)) {
            share(passwords);
        }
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
                        + (hasData && blueprint.spec().restore() != null
                                ? " The cluster already exists, so spec.restore has no effect: remove it, or see \"Disaster recovery\" in docs/kubernetes-backups.md."
                                : ""));
    }

    /**
     * Renews and replaces the Secrets that do not depend on the resource's edits, even if one is
     * refused.
     */
    private void maintainCredentials(Map<String, String> mounted) {
        if (mounted.keySet().containsAll(Roles.ALL_KEYS)) {
            share(mounted);
        }
        Authority authority = plane.authority().current();
        Secrets.certificates(blueprint.names(), blueprint.spec())
                .forEach(
                        (name, subject) ->
                                plane.objects()
                                        .updateSecret(
                                                blueprint.owned(name),
                                                files ->
                                                        authority.issue(
                                                                subject,
                                                                files,
                                                                plane.clock().instant())));
    }

    private void share(Map<String, String> passwords) {
        new SystemSecrets(plane.objects(), plane.installation())
                .share(blueprint.names(), passwords);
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
