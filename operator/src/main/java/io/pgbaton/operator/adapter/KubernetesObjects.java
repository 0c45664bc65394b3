package io.pgbaton.operator.adapter;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.pgbaton.operator.objects.Digest;
import io.pgbaton.operator.objects.SecretData;
import io.pgbaton.operator.resource.NotAccepted;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Writes objects through the Kubernetes API, and never changes one that the operator has not
 * created.
 */
public record KubernetesObjects(KubernetesClient client) {

    private static final Logger LOG = Logger.getLogger(KubernetesObjects.class);

    /** The annotation with the hash of what the operator applied last. */
    private static final String APPLIED = "pgbaton.io/applied";

    /**
     * Returns the existing object of that kind and name.
     *
     * @throws NotAccepted if it lacks the wanted object's labels, and so belongs to something else
     */
    public <T extends HasMetadata> Optional<T> findOwn(T wanted) {
        T found = client.resource(wanted).get();
        if (found != null
                && !found.getMetadata()
                        .getLabels()
                        .entrySet()
                        .containsAll(wanted.getMetadata().getLabels().entrySet())) {
            throw new NotAccepted(
                    "NameConflict",
                    "%s %s/%s exists and was not created for this cluster; delete it, or give the cluster another name"
                            .formatted(
                                    wanted.getKind(),
                                    wanted.getMetadata().getNamespace(),
                                    wanted.getMetadata().getName()));
        }
        return Optional.ofNullable(found);
    }

    /** Applies an object, unless the same one was applied before. */
    public void apply(HasMetadata wanted) {
        apply(wanted, (_, _) -> {});
    }

    /**
     * Applies an object that others change too.
     *
     * @param keep copies their changes from the existing object to the wanted one
     */
    public <T extends HasMetadata> void apply(T wanted, BiConsumer<T, T> keep) {
        String hash = Digest.ofJson(wanted);
        Optional<T> found = findOwn(wanted);
        if (found.filter(old -> hash.equals(old.getMetadata().getAnnotations().get(APPLIED)))
                .isEmpty()) {
            found.ifPresent(existing -> keep.accept(existing, wanted));
            Map<String, String> annotations = new TreeMap<>(wanted.getMetadata().getAnnotations());
            annotations.put(APPLIED, hash);
            wanted.getMetadata().setAnnotations(annotations);
            client.resource(wanted).fieldManager("pgbaton").forceConflicts().serverSideApply();
        }
    }

    /** Returns the values of a Secret, or none if it does not exist. */
    public Map<String, String> secretValues(ObjectMeta metadata) {
        return findOwn(SecretData.secret(metadata, Map.of()))
                .map(SecretData::values)
                .orElse(Map.of());
    }

    /**
     * Replaces the values of a Secret with the result of a function of them. Fails if the Secret is
     * changed concurrently, so that no generated key or password is overwritten.
     *
     * @return the new values
     */
    public Map<String, String> updateSecret(
            ObjectMeta metadata, UnaryOperator<Map<String, String>> change) {
        Optional<Secret> existing = findOwn(SecretData.secret(metadata, Map.of()));
        Map<String, String> values =
                change.apply(existing.map(SecretData::values).orElse(Map.of()));
        Secret wanted = SecretData.secret(metadata, values);
        if (existing.isEmpty()) {
            client.resource(wanted).create();
        } else if (!existing.get().getData().equals(wanted.getData())
                || !existing.get()
                        .getMetadata()
                        .getOwnerReferences()
                        .equals(metadata.getOwnerReferences())
                || !hasAnnotations(existing.get(), metadata.getAnnotations())) {
            client.resource(
                            existing.get()
                                    .edit()
                                    .withData(wanted.getData())
                                    .editMetadata()
                                    .withOwnerReferences(metadata.getOwnerReferences())
                                    .addToAnnotations(metadata.getAnnotations())
                                    .endMetadata()
                                    .build())
                    .update();
        }
        return values;
    }

    /**
     * Returns the values of a Secret that a resource names.
     *
     * @throws NotAccepted if it does not exist
     */
    public Map<String, String> userSecret(String namespace, String name) {
        Secret secret = client.secrets().inNamespace(namespace).withName(name).get();
        if (secret == null) {
            throw new NotAccepted(
                    "SecretMissing",
                    "Secret %s/%s does not exist; create it, or correct its name in the resource"
                            .formatted(namespace, name));
        }
        return SecretData.userValues(secret);
    }

    /** Sets an annotation, or removes it if the value is null. */
    public void annotate(HasMetadata object, String name, @Nullable String value) {
        patch(
                object,
                Map.of("metadata", Map.of("annotations", Collections.singletonMap(name, value))));
    }

    /** Adds the annotations, unless the object has them. */
    public void ensureAnnotations(HasMetadata object, Map<String, String> annotations) {
        if (!hasAnnotations(object, annotations)) {
            patch(object, Map.of("metadata", Map.of("annotations", annotations)));
        }
    }

    private static boolean hasAnnotations(HasMetadata object, Map<String, String> annotations) {
        return object.getMetadata().getAnnotations().entrySet().containsAll(annotations.entrySet());
    }

    /** Deletes the existing object of that kind and name, if it has the same owner. */
    public void deleteOwn(HasMetadata unwanted) {
        HasMetadata found = client.resource(unwanted).get();
        if (found != null
                && found.getMetadata()
                        .getOwnerReferences()
                        .equals(unwanted.getMetadata().getOwnerReferences())) {
            client.resource(found).delete();
        }
    }

    /** Returns a StatefulSet if it exists and has these labels. */
    public Optional<StatefulSet> statefulSet(
            String namespace, String name, Map<String, String> labels) {
        return Optional.ofNullable(
                        client.apps().statefulSets().inNamespace(namespace).withName(name).get())
                .filter(set ->
                        set.getMetadata().getLabels().entrySet().containsAll(labels.entrySet()));
    }

    public List<Pod> pods(String namespace, Map<String, String> labels) {
        return client.pods().inNamespace(namespace).withLabels(labels).list().getItems();
    }

    /** Evicts a pod, and returns false if its disruption budget does not allow that now. */
    public boolean evict(Pod pod) {
        ObjectMeta metadata = pod.getMetadata();
        return client.pods()
                .resource(pod)
                .evict(
                        new EvictionBuilder()
                                .withNewMetadata()
                                .withNamespace(metadata.getNamespace())
                                .withName(metadata.getName())
                                .endMetadata()
                                // A StatefulSet gives the next pod the same name.
                                .withDeleteOptions(
                                        new DeleteOptionsBuilder()
                                                .withNewPreconditions(null, metadata.getUid())
                                                .build())
                                .build());
    }

    /** Applies a JSON merge patch. */
    public void patch(HasMetadata object, Map<String, ?> changes) {
        client.resource(object)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        new ObjectMapper().valueToTree(changes).toString());
    }

    /** Creates a Kubernetes event about an object. A failure is only logged. */
    public void report(
            HasMetadata object, boolean warning, String reason, String message, Instant now) {
        ObjectMeta metadata = object.getMetadata();
        String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        try {
            client.resource(
                            new EventBuilder()
                                    .withNewMetadata()
                                    .withNamespace(metadata.getNamespace())
                                    .withName(metadata.getName() + "." + UUID.randomUUID())
                                    .endMetadata()
                                    .withNewInvolvedObject()
                                    .withApiVersion(object.getApiVersion())
                                    .withKind(object.getKind())
                                    .withNamespace(metadata.getNamespace())
                                    .withName(metadata.getName())
                                    .withUid(metadata.getUid())
                                    .endInvolvedObject()
                                    .withType(warning ? "Warning" : "Normal")
                                    .withReason(reason)
                                    .withMessage(message)
                                    .withFirstTimestamp(time)
                                    .withLastTimestamp(time)
                                    .withCount(1)
                                    .withNewSource("pgbaton-operator", null)
                                    .build())
                    .create();
        } catch (KubernetesClientException e) {
            LOG.warnf(
                    "cannot create an event namespace=%s name=%s cause=%s",
                    metadata.getNamespace(), metadata.getName(), message(e));
        }
    }

    /** Returns the API server's explanation of a failed request. */
    public static String message(KubernetesClientException e) {
        return String.valueOf(e.getStatus() == null ? e.getMessage() : e.getStatus().getMessage());
    }
}
