package io.pgbaton.operator.authority;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.objects.Certificates;
import io.pgbaton.operator.objects.Digest;
import io.pgbaton.operator.objects.Installation;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.objects.SecretData;
import io.pgbaton.operator.pki.Authority;
import io.pgbaton.operator.resource.BatonCluster;
import io.pgbaton.operator.resource.BatonClusterStatus;
import io.pgbaton.operator.status.StatusReport;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The clusters and the etcd members, as a replacement of the CA sees them. */
record CertificateUsers(KubernetesObjects objects, Installation installation)
        implements Replacement.Users {

    /** The annotation of etcd's pods with a hash of the CAs that they were started with. */
    private static final String TRUSTED = "pgbaton.io/trusted";

    @Override
    public List<String> behind(Authority authority) {
        return objects
                .client()
                .resources(BatonCluster.class)
                .inAnyNamespace()
                .list()
                .getItems()
                .stream()
                .filter(resource ->
                        !resource.isMarkedForDeletion()
                                && installation.manages(resource.getMetadata().getNamespace()))
                .flatMap(resource -> behind(resource, authority))
                .toList();
    }

    private Stream<String> behind(BatonCluster resource, Authority authority) {
        Names names = Names.of(resource);
        // The applications' Secrets get the new ca.crt only while their resource is accepted.
        if (authority.step() == Authority.Step.TRUST && runsWithARefusedEdit(resource)) {
            return Stream.of(
                    "BatonCluster %s/%s to be accepted".formatted(names.namespace(), names.name()));
        }
        return new Certificates(names, resource.getSpec())
                .bySecret().keySet().stream()
                        .filter(name -> isBehind(names, name, authority))
                        .map(name -> "Secret " + names.namespace() + "/" + name);
    }

    private static boolean runsWithARefusedEdit(BatonCluster resource) {
        BatonClusterStatus status = resource.getStatus();
        return status != null
                && status.primary() != null
                && status.condition(StatusReport.ACCEPTED)
                        .filter(accepted -> accepted.status().equals("False"))
                        .isPresent();
    }

    private boolean isBehind(Names names, String name, Authority authority) {
        Secret secret =
                objects.client().secrets().inNamespace(names.namespace()).withName(name).get();
        return secret != null
                && names.cluster().equals(secret.getMetadata().getLabels().get(Names.CLUSTER_LABEL))
                && !authority.hasReached(SecretData.values(secret));
    }

    /** The StatefulSet restarts one member at a time. That begins only while all are ready. */
    @Override
    public boolean restartEtcd(Authority authority) {
        StatefulSet etcd =
                objects.client()
                        .apps()
                        .statefulSets()
                        .inNamespace(installation.namespace())
                        .withName("etcd")
                        .require();
        StatefulSetStatus status = etcd.getStatus();
        Integer members = etcd.getSpec().getReplicas();
        if (!etcd.getMetadata().getGeneration().equals(status.getObservedGeneration())
                || !members.equals(status.getReadyReplicas())
                || !members.equals(status.getUpdatedReplicas())) {
            return false;
        }
        String wanted = Digest.of(authority.trusted());
        if (wanted.equals(
                etcd.getSpec().getTemplate().getMetadata().getAnnotations().get(TRUSTED))) {
            return true;
        }
        objects.patch(
                etcd,
                Map.of(
                        "spec",
                        Map.of(
                                "template",
                                Map.of(
                                        "metadata",
                                        Map.of("annotations", Map.of(TRUSTED, wanted))))));
        return false;
    }
}
