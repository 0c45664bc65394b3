package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.pgbaton.operator.adapter.EtcdUsers;
import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.objects.Installation;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.objects.SecretData;
import io.pgbaton.operator.pki.Authority;
import io.pgbaton.operator.pki.Subject;
import io.pgbaton.operator.postgres.Roles;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Maintains the Secrets in the control plane's namespace. The chart has no random values, so that
 * it renders the same every time.
 */
public record SystemSecrets(KubernetesObjects objects, String namespace) {

    private static final String CONTROL_PASSWORDS = "pgbaton-control-passwords";
    private static final String MONITOR_PASSWORDS = "pgbaton-monitor-passwords";

    /**
     * The Secret that each shared password goes to. A health-monitor does not get the control
     * role's.
     */
    private static final Map<String, List<String>> SHARED =
            Map.of(
                    CONTROL_PASSWORDS,
                    List.of(Roles.CONTROL),
                    MONITOR_PASSWORDS,
                    List.of(Roles.MONITOR, Roles.POOL_ADMIN));

    /** Concurrent reconciliations of different clusters update the same Secrets. */
    private static final Object SHARED_LOCK = new Object();

    /** Creates or renews the CA and the certificates of the control plane, and returns the CA. */
    public Authority ensureCertificates(Instant now) {
        Authority authority =
                Authority.of(
                        objects.updateSecret(
                                metadata("pgbaton-authority"),
                                files -> Authority.of(files, now).files()),
                        now);
        Stream<String> members =
                IntStream.range(0, 9).mapToObj(number -> "etcd-" + number + ".etcd");
        Stream<String> services =
                Stream.concat(
                        Stream.of("gateway"),
                        Installation.VANTAGES.stream().map(vantage -> "health-monitor-" + vantage));
        Map.of(
                        "pgbaton-etcd",
                        subject(EtcdUsers.MEMBERS, members),
                        "pgbaton-services",
                        subject(EtcdUsers.SERVICES, services),
                        "pgbaton-kafka",
                        subject("pgbaton-kafka", Stream.of("kafka")))
                .forEach(
                        (name, subject) ->
                                objects.updateSecret(
                                        metadata(name),
                                        files -> authority.issue(subject, files, now)));
        SHARED.keySet()
                .forEach(name -> objects.updateSecret(metadata(name), passwords -> passwords));
        return authority;
    }

    /**
     * Returns the token that the shared services require from each other, and creates it if it is
     * missing.
     */
    public String token() {
        return Objects.requireNonNull(
                objects.updateSecret(
                                metadata("pgbaton-token"),
                                old ->
                                        old.containsKey("token")
                                                ? old
                                                : Map.of("token", SecretData.random()))
                        .get("token"));
    }

    /**
     * Gives the shared services the passwords of a cluster. Secrets cannot be mounted across
     * namespaces.
     */
    void share(Names names, Map<String, String> passwords) {
        update(
                (files, role) ->
                        files.put(
                                names.passwordFile(role),
                                Objects.requireNonNull(passwords.get(role))));
    }

    void withdraw(Names names) {
        update((files, role) -> files.remove(names.passwordFile(role)));
    }

    private void update(BiConsumer<Map<String, String>, String> change) {
        AtomicBoolean changed = new AtomicBoolean();
        synchronized (SHARED_LOCK) {
            SHARED.forEach(
                    (secret, roles) ->
                            objects.updateSecret(
                                    metadata(secret),
                                    before -> {
                                        Map<String, String> after = new TreeMap<>(before);
                                        roles.forEach(role -> change.accept(after, role));
                                        changed.compareAndSet(false, !after.equals(before));
                                        return after;
                                    }));
        }
        if (changed.get()) {
            // The kubelet refreshes a pod's volumes at once when the pod changes, and otherwise
            // only within two minutes.
            objects.pods(namespace, Map.of("pgbaton.io/reads-passwords", "yes"))
                    .forEach(
                            pod ->
                                    objects.annotate(
                                            pod,
                                            "pgbaton.io/passwords-changed",
                                            UUID.randomUUID().toString()));
        }
    }

    private Subject subject(String user, Stream<String> services) {
        return new Subject(
                user,
                Stream.concat(
                                Stream.of(Subject.ETCD_CLIENT, "localhost"),
                                services.flatMap(
                                        service ->
                                                Stream.of(
                                                        service,
                                                        service + "." + namespace + ".svc")))
                        .toList());
    }

    private ObjectMeta metadata(String name) {
        return new ObjectMetaBuilder()
                .withName(name)
                .withNamespace(namespace)
                .addToLabels("app.kubernetes.io/managed-by", "pgbaton")
                .build();
    }
}
