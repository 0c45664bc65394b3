package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.objects.Installation;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.objects.SecretData;
import io.pgbaton.operator.postgres.Roles;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

/**
 * Maintains the token and the passwords of the shared services. The chart has no random values, so
 * that it renders the same every time.
 */
public record SystemSecrets(KubernetesObjects objects, Installation installation) {

    private static final String TOKEN = "pgbaton-token";

    /**
     * The Secret that each shared password goes to. A health-monitor does not get the control
     * role's.
     */
    private static final Map<String, List<String>> SHARED =
            Map.of(
                    "pgbaton-control-passwords",
                    List.of(Roles.CONTROL),
                    "pgbaton-monitor-passwords",
                    List.of(Roles.MONITOR, Roles.POOL_ADMIN));

    /** Concurrent reconciliations of different clusters update the same Secrets. */
    private static final Object SHARED_LOCK = new Object();

    /**
     * Returns the token that the shared services require from each other, and creates it if it is
     * missing.
     */
    public String token(Instant now) {
        String stored = objects.secretValues(installation.metadata(TOKEN)).get(Roles.TOKEN);
        if (stored != null) {
            return stored;
        }
        String token = SecretData.random();
        Map<String, String> values =
                objects.updateSecret(installation.metadata(TOKEN), _ -> Map.of(Roles.TOKEN, token));
        List<Pod> running =
                objects
                        .pods(
                                installation.namespace(),
                                Map.of("app.kubernetes.io/part-of", "pgbaton"))
                        .stream()
                        .filter(pod -> pod.getStatus().getPhase().equals("Running"))
                        .toList();
        // No gateway starts before the first token exists.
        if (!Names.podsOf("gateway", running).isEmpty()) {
            objects.report(
                    SecretData.secret(installation.metadata(TOKEN), values),
                    true,
                    "TokenReplaced",
                    "Secret "
                            + TOKEN
                            + " was missing, and has a new token. Give it to everything that had a copy of the previous one.",
                    now);
            refresh(running);
        }
        return token;
    }

    /**
     * Gives the shared services the passwords of a cluster. Secrets cannot be mounted across
     * namespaces.
     */
    void share(Names names, Map<String, String> passwords) {
        update((files, role) ->
                files.put(names.passwordFile(role), Objects.requireNonNull(passwords.get(role))));
    }

    void withdraw(Names names) {
        update((files, role) -> files.remove(names.passwordFile(role)));
    }

    private void update(BiConsumer<Map<String, String>, String> change) {
        AtomicBoolean changed = new AtomicBoolean();
        synchronized (SHARED_LOCK) {
            SHARED.forEach((secret, roles) ->
                    objects.updateSecret(
                            installation.metadata(secret),
                            before -> {
                                Map<String, String> after = new TreeMap<>(before);
                                roles.forEach(role -> change.accept(after, role));
                                changed.compareAndSet(false, !after.equals(before));
                                return after;
                            }));
        }
        if (changed.get()) {
            refresh(
                    objects.pods(
                            installation.namespace(), Map.of("pgbaton.io/reads-passwords", "yes")));
        }
    }

    /**
     * The kubelet refreshes a pod's volumes at once when the pod changes, and otherwise only within
     * two minutes.
     */
    private void refresh(List<Pod> pods) {
        pods.forEach(pod ->
                objects.annotate(
                        pod, "pgbaton.io/passwords-changed", UUID.randomUUID().toString()));
    }
}
