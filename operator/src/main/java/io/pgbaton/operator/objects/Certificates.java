package io.pgbaton.operator.objects;

import io.pgbaton.operator.pki.Subject;
import io.pgbaton.operator.resource.BatonClusterSpec;
import io.pgbaton.operator.resource.NotAccepted;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Describes the certificates of a cluster's pods. */
public record Certificates(Names names, BatonClusterSpec spec) {

    /**
     * A host name with three labels or more. Shorter ones, such as orders-rw.shop, can be Services.
     */
    private static final Pattern FULL_NAME =
            Pattern.compile(
                    "([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\\.){2,}[a-z]([-a-z0-9]{0,61}[a-z0-9])?");

    /** The names of Services and pods, whatever the domain of the Kubernetes cluster is. */
    private static final Pattern INTERNAL =
            Pattern.compile(".*\\.((svc|pod)(\\..*)?|cluster\\.local)");

    /** Returns the certificates by the name of their Secret. Refused extra names are left out. */
    public Map<String, Subject> bySecret() {
        Map<String, Subject> all =
                new TreeMap<>(
                        Map.of(
                                names.object(Secrets.NODE_TLS),
                                nodes(),
                                names.object(Secrets.POOL_TLS),
                                pools()));
        if (spec.backup() != null) {
            // The backup-scheduler is a client of etcd, and of pgBackRest on the nodes.
            all.put(
                    names.object(Secrets.SCHEDULER_TLS),
                    new Subject(names.backupUser(), List.of(Subject.ETCD_CLIENT, "localhost")));
        }
        return all;
    }

    /**
     * Checks the extra names. All clusters share the CA, so none may get the name of another's
     * server.
     *
     * @throws NotAccepted if a name is refused
     */
    public void requireExternalNames() {
        for (String name : spec.certificateNames()) {
            if (!isExternal(name)) {
                throw NotAccepted.invalid(
                        "spec.certificateNames",
                        "\"%s\" is not allowed; use a lower-case host name with at least three labels, such as orders.db.example.com, that has no wildcard and is outside the Kubernetes cluster's domain"
                                .formatted(name));
            }
        }
    }

    private static boolean isExternal(String name) {
        return FULL_NAME.matcher(name).matches() && !INTERNAL.matcher(name).matches();
    }

    /** Names the nodes of every possible side, so that a major upgrade needs no new certificate. */
    private Subject nodes() {
        return subject(
                names.nodeUser(),
                List.of(Services.READ_ONLY, Services.PRIMARY),
                Side.all(names, Side.UNSTATED).stream()
                        .flatMap(side -> side.nodes(BatonClusterSpec.MAX_PODS).stream())
                        .map(names::host));
    }

    private Subject pools() {
        return subject(
                names.poolUser(),
                List.of(Services.READ_WRITE),
                IntStream.range(0, BatonClusterSpec.MAX_PODS).mapToObj(names::poolHost));
    }

    /** Returns the certificate of a server that is also a client of etcd. */
    private Subject subject(String user, List<String> services, Stream<String> pods) {
        return new Subject(
                user,
                Stream.of(
                                Stream.of(Subject.ETCD_CLIENT, "localhost"),
                                services.stream()
                                        .flatMap(suffix ->
                                                names.clientNames(names.object(suffix)).stream()),
                                pods,
                                spec.certificateNames().stream().filter(Certificates::isExternal))
                        .flatMap(hosts -> hosts)
                        .distinct()
                        .toList());
    }
}
