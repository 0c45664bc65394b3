package io.pgbaton.operator.objects;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodDNSConfigOption;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.pgbaton.operator.resource.BatonClusterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The parts that a cluster's pods have in common. */
public final class Pods {

    /**
     * The annotation with a hash of those fields of the resource that need a new pod. The operator
     * restarts a pod only if this differs, so a new version of the operator restarts none.
     */
    public static final String SPEC_HASH = "pgbaton.io/spec-hash";

    static final String TLS = "/run/secrets/tls";
    static final String PASSWORDS = "/run/secrets/pgbaton";

    static final String REPOSITORY = "/run/secrets/repository";
    static final String SETUP = "/run/secrets/setup";

    private static final String HOST = "kubernetes.io/hostname";
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final long POSTGRES_USER = 999;
    private static final int OWNER_READS = 0400;

    private Pods() {}

    /**
     * Returns a StatefulSet that replaces no pod by itself, because it does not know which one is
     * the primary.
     */
    static StatefulSetBuilder statefulSet(
            Blueprint blueprint,
            String name,
            String component,
            Map<String, String> selector,
            int replicas,
            PodSpec pod,
            List<?> restartOnChangeOf) {
        Names names = blueprint.names();
        BatonClusterSpec spec = blueprint.spec();
        PodSettings settings = new PodSettings(spec);
        List<Object> hashed =
                new ArrayList<>(
                        List.of(
                                restartOnChangeOf,
                                spec.nodeSelector(),
                                spec.tolerations(),
                                blueprint.resource().restartMark()));
        hashed.addAll(settings.restartOnChangeOf());
        return new StatefulSetBuilder()
                .withMetadata(blueprint.owned(name))
                .withNewSpec()
                .withReplicas(replicas)
                .withPodManagementPolicy("Parallel")
                .withNewUpdateStrategy()
                .withType("OnDelete")
                .endUpdateStrategy()
                .withSelector(matching(selector))
                .withNewTemplate()
                .withNewMetadataLike(settings.metadata())
                .addToLabels(names.labels())
                .addToLabels(selector)
                .addToAnnotations(SPEC_HASH, Digest.ofJson(hashed))
                .addToAnnotations("kubectl.kubernetes.io/default-container", component)
                .endMetadata()
                .withSpec(pod)
                .endTemplate()
                .endSpec();
    }

    static PodSpecBuilder pod(Blueprint blueprint, LabelSelector own) {
        return new PodSpecBuilder()
                .withEnableServiceLinks(false)
                .withAutomountServiceAccountToken(false)
                .withImagePullSecrets(
                        blueprint.installation().pullSecrets().stream()
                                .map(LocalObjectReference::new)
                                .toList())
                .withNodeSelector(nodeSelector(blueprint))
                .withTolerations(blueprint.spec().tolerations())
                .withAffinity(new PodSettings(blueprint.spec()).affinity())
                .withPriorityClassName(blueprint.spec().priorityClassName())
                .withServiceAccountName(blueprint.spec().serviceAccountName())
                .withTopologySpreadConstraints(
                        spread(HOST, "DoNotSchedule", own), spread(ZONE, "ScheduleAnyway", own))
                .withNewSecurityContext()
                .withRunAsNonRoot(true)
                .withRunAsUser(POSTGRES_USER)
                .withRunAsGroup(POSTGRES_USER)
                .withFsGroup(POSTGRES_USER)
                .withFsGroupChangePolicy("OnRootMismatch")
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .endSecurityContext()
                // A DNS pod on a failed host receives queries for about 50 s. By default each would
                // block for 10 s.
                .withNewDnsConfig()
                .withOptions(
                        new PodDNSConfigOption("timeout", "1"),
                        new PodDNSConfigOption("attempts", "2"),
                        new PodDNSConfigOption("no-tld-query", null))
                .endDnsConfig();
    }

    /**
     * Returns a pod that only prefers a host of its own, so that it can always return to its volume
     * (docs/design/decisions/0152).
     */
    static PodSpecBuilder podWithVolume(Blueprint blueprint, LabelSelector own) {
        return pod(blueprint, own)
                .withTopologySpreadConstraints(spread(ZONE, "ScheduleAnyway", own))
                .editOrNewAffinity()
                .editOrNewPodAntiAffinity()
                .addNewPreferredDuringSchedulingIgnoredDuringExecution()
                .withWeight(100)
                .withNewPodAffinityTerm()
                .withTopologyKey(HOST)
                .withLabelSelector(own)
                .endPodAffinityTerm()
                .endPreferredDuringSchedulingIgnoredDuringExecution()
                .endPodAntiAffinity()
                .endAffinity();
    }

    private static Map<String, String> nodeSelector(Blueprint blueprint) {
        Map<String, String> labels = new TreeMap<>(blueprint.spec().nodeSelector());
        if (!blueprint.installation().architecture().isEmpty()) {
            labels.putIfAbsent("kubernetes.io/arch", blueprint.installation().architecture());
        }
        return labels;
    }

    static LabelSelector matching(Map<String, String> labels) {
        return new LabelSelectorBuilder().withMatchLabels(labels).build();
    }

    private static TopologySpreadConstraint spread(
            String key, String otherwise, LabelSelector selector) {
        return new TopologySpreadConstraintBuilder()
                .withTopologyKey(key)
                .withMaxSkew(1)
                .withWhenUnsatisfiable(otherwise)
                .withNodeTaintsPolicy("Honor")
                .withLabelSelector(selector)
                .build();
    }

    static ContainerBuilder container(Blueprint blueprint, String name, String image) {
        return new ContainerBuilder()
                .withName(name)
                .withImage(image)
                .withImagePullPolicy(blueprint.installation().pullPolicy())
                .withNewSecurityContext()
                .withAllowPrivilegeEscalation(false)
                .withReadOnlyRootFilesystem(true)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .endSecurityContext();
    }

    /** Returns the settings with which pgbaton's command or a service connects to etcd. */
    static List<EnvVar> etcdSettings(Installation installation) {
        return List.of(
                variable("PGBATON_ETCD_ENDPOINTS", String.join(",", installation.etcd())),
                variable("PGBATON_ETCD_TLS_AUTHORITY", TLS + "/ca.crt"),
                variable("PGBATON_ETCD_TLS_CERTIFICATE", TLS + "/tls.crt"),
                variable("PGBATON_ETCD_TLS_KEY", TLS + "/tls.key"),
                variable("XDG_CACHE_HOME", "/tmp/cache"));
    }

    static EnvVar variable(String name, String value) {
        // Kubernetes would expand $(NAME).
        return new EnvVar(name, value.replace("$", "$$"), null);
    }

    /** Returns a variable with a field of the pod, such as {@code metadata.name}. */
    static EnvVar field(String name, String path) {
        return new EnvVarBuilder()
                .withName(name)
                .withNewValueFrom()
                .withNewFieldRef("v1", path)
                .endValueFrom()
                .build();
    }

    static ResourceRequirements resources(Quantity cpu, Quantity memory, Quantity memoryLimit) {
        return new ResourceRequirementsBuilder()
                .addToRequests("cpu", cpu)
                .addToRequests("memory", memory)
                .addToLimits("memory", memoryLimit)
                .build();
    }

    static Probe command(int periodSeconds, int failures, String... arguments) {
        return new ProbeBuilder()
                .withNewExec()
                .withCommand(arguments)
                .endExec()
                .withPeriodSeconds(periodSeconds)
                .withFailureThreshold(failures)
                .withTimeoutSeconds(10)
                .build();
    }

    static VolumeMount mount(String volume, String path) {
        return new VolumeMountBuilder().withName(volume).withMountPath(path).build();
    }

    /** Returns a volume with the given keys of a Secret, or with all of them if none is given. */
    static Volume secret(String volume, String secret, List<KeyToPath> items) {
        return new VolumeBuilder()
                .withName(volume)
                .withNewSecret()
                .withSecretName(secret)
                .withDefaultMode(OWNER_READS)
                .withItems(items)
                .endSecret()
                .build();
    }

    static KeyToPath file(String key, String path) {
        return new KeyToPath(key, null, path);
    }

    static Volume configMap(String volume, String name) {
        return new VolumeBuilder()
                .withName(volume)
                .withNewConfigMap()
                .withName(name)
                .endConfigMap()
                .build();
    }

    static Volume onDisk(String volume) {
        return new VolumeBuilder().withName(volume).withNewEmptyDir().endEmptyDir().build();
    }

    static Volume inMemory(String volume) {
        return new VolumeBuilder()
                .withName(volume)
                .withNewEmptyDir()
                .withMedium("Memory")
                .endEmptyDir()
                .build();
    }
}
