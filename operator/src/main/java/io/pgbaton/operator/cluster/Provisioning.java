package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.text.Failures;
import io.pgbaton.operations.pod.PodReport;
import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.Certificates;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.pki.Authority;
import io.pgbaton.operator.postgres.Roles;
import io.pgbaton.operator.resource.BatonCluster;
import io.pgbaton.operator.resource.NotAccepted;
import io.pgbaton.operator.resource.RestoreSpec;
import io.pgbaton.operator.status.Finding;
import io.pgbaton.operator.status.ImportStatus;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/**
 * Creates or updates the objects of one resource, and its cluster file. Every step can be repeated.
 */
record Provisioning(ControlPlane plane, BatonCluster resource) {

    private static final Logger LOG = Logger.getLogger(Provisioning.class);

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
                    e.getCode() == HttpURLConnection.HTTP_FORBIDDEN
                            || e.getCode() == 422
                            || KubernetesObjects.message(e)
                                    .startsWith("failed to create typed patch object");
            return rejected
                    ? Finding.no("Rejected", KubernetesObjects.message(e))
                    : Finding.unknown("KubernetesUnavailable", KubernetesObjects.message(e));
        } catch (StoreUnavailable e) {
            return Finding.unknown("EtcdUnavailable", String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            return Finding.unknown("OperatorError", Failures.reason(e, LOG));
        }
    }

    private Finding apply(Consumer<MountedFiles.Stored> onStored) {
        KubernetesObjects objects = plane.objects();
        Names names = Names.of(resource);
        Volumes volumes = Volumes.of(objects, names);
        // Volumes are enlarged first, because a full disk may be the reason why everything else
        // fails.
        Optional<NotAccepted> notEnlarged = volumes.enlargeTo(resource.getSpec().storage().size());
        // The credentials do not depend on the sides, so they are maintained while etcd is down.
        Blueprint withoutSides = new Blueprint(resource, plane.installation());
        OwnPasswords own = new OwnPasswords(objects, withoutSides);
        Map<String, String> mounted = own.mounted();
        maintainCredentials(withoutSides, mounted);
        PoolRulesConsent.require(objects, withoutSides);
        StoredResetDefault.migrate(objects, withoutSides);

        RecordedSides recorded = RecordedSides.of(plane, resource).checkedAgainst(plane, volumes);
        Blueprint blueprint = recorded.blueprint();
        VersionUpgrade upgrade = new VersionUpgrade(plane, blueprint, recorded.upgrade());
        upgrade.requireAllowedEdit();
        new Certificates(names, blueprint.spec()).requireExternalNames();
        Declaration declaration = Declaration.of(plane, blueprint);
        Workloads workloads = new Workloads(objects, blueprint);

        Map<String, String> passwords = own.wanted(volumes);
        plane.users().ensureCluster(names);

        boolean hasData = declaration.hasData(volumes);
        volumes.annotate(hasData, blueprint.sides());
        Optional<String> imported =
                new ImportStatus(
                                PodReport.readAll(plane.store(), names.cluster())
                                        .get(PodReport.IMPORT))
                        .result()
                        .filter(_ -> hasData);
        Map<String, String> parameters = declaration.file().spec().parameters();
        MountedFiles files =
                new MountedFiles(
                        plane,
                        blueprint,
                        passwords,
                        parameters,
                        hasData,
                        upgrade.files(parameters),
                        imported.isPresent());
        workloads.applyPoliciesAndServices();

        // The file comes before the pods: a new node must be declared when it starts, and a node is
        // removed only if the file may drop it.
        declaration.store(volumes);
        MountedFiles.Stored stored = files.store();
        if (!passwords.equals(mounted)) {
            share(passwords);
        }
        onStored.accept(stored);
        workloads.applyStatefulSets();
        workloads.deleteUnused();
        if (blueprint.spec().backup() == null) {
            new BackupScheduling(plane, blueprint).remove();
        }
        if (notEnlarged.isPresent()) {
            throw notEnlarged.get();
        }
        return Finding.yes(
                "Applied",
                "The resource has been applied."
                        + remarks(hasData, imported, volumes.outside(blueprint.sides())));
    }

    private String remarks(boolean hasData, Optional<String> imported, List<String> unusedClaims) {
        StringBuilder text = new StringBuilder();
        RestoreSpec restore = resource.getSpec().restore();
        if (hasData && restore != null && !restore.optional()) {
            text.append(
                    " The cluster already exists, so spec.restore has no effect: remove it, or see \"Disaster recovery\" in docs/operate/kubernetes-backups.md.");
        }
        if (imported.isPresent() && resource.getSpec().importFrom() != null) {
            text.append(' ')
                    .append(imported.get())
                    .append(" spec.import has no further effect, and can be removed.");
        }
        if (!unusedClaims.isEmpty()) {
            text.append(" These claims belong to a version that no longer runs: ")
                    .append(String.join(" ", unusedClaims));
        }
        return text.toString();
    }

    /**
     * Renews and replaces the Secrets that do not depend on the resource's edits, even if one is
     * refused.
     */
    private void maintainCredentials(Blueprint blueprint, Map<String, String> mounted) {
        if (mounted.keySet().containsAll(Roles.ALL_KEYS)) {
            share(mounted);
        }
        Authority authority = plane.authority().current();
        new Certificates(blueprint.names(), blueprint.spec())
                .bySecret()
                .forEach((name, subject) ->
                        plane.objects()
                                .updateSecret(
                                        blueprint.owned(name),
                                        files ->
                                                authority.issue(
                                                        subject, files, plane.clock().instant())));
    }

    private void share(Map<String, String> passwords) {
        new SystemSecrets(plane.objects(), plane.installation())
                .share(Names.of(resource), passwords);
    }
}
