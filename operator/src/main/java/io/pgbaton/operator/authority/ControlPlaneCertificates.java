package io.pgbaton.operator.authority;

import io.pgbaton.operations.adapter.GatewayAccount;
import io.pgbaton.operator.adapter.EtcdUsers;
import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.objects.Installation;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.pki.Authority;
import io.pgbaton.operator.pki.Subject;
import io.pgbaton.operator.placement.Placement;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The Secrets with the certificates of etcd, the shared services and Kafka. */
public record ControlPlaneCertificates(KubernetesObjects objects, Installation installation) {

    private static final String ETCD = "pgbaton-etcd";
    private static final String SERVICES = "pgbaton-services";
    private static final String GATEWAY = "pgbaton-gateway";
    private static final String KAFKA = "pgbaton-kafka";

    /** Creates or renews the certificates. */
    void issue(Authority authority, Instant now) {
        Stream<String> members =
                IntStream.range(0, 9).mapToObj(number -> "etcd-" + number + ".etcd");
        // Prometheus verifies every service under the name gateway.
        Stream<String> services =
                Stream.concat(
                        Stream.of("gateway"),
                        Installation.VANTAGES.stream().map(vantage -> "health-monitor-" + vantage));
        Map.of(
                        ETCD,
                        subject(EtcdUsers.MEMBERS, members),
                        SERVICES,
                        subject(EtcdUsers.SERVICES, services),
                        GATEWAY,
                        subject(GatewayAccount.USER, Stream.of("gateway")),
                        KAFKA,
                        subject(KAFKA, Stream.of("kafka-broker")))
                .forEach((name, subject) ->
                        objects.updateSecret(
                                installation.metadata(name),
                                files -> authority.issue(subject, files, now)));
    }

    /**
     * Returns the certificate with which the operator connects to etcd. If it is lost together with
     * the CA, returns one that etcd rejects, so that the operator starts and reports the loss.
     */
    public Map<String, String> etcdAdministrator(Instant now) {
        Map<String, String> files = objects.secretValues(installation.metadata(ETCD));
        return files.isEmpty()
                ? Authority.of(Map.of(), now)
                        .issue(subject(EtcdUsers.MEMBERS, Stream.of()), files, now)
                : files;
    }

    /** Returns the CA file of each Secret that exists. */
    List<String> trusted() {
        return Stream.of(ETCD, SERVICES, GATEWAY, KAFKA)
                .flatMap(name ->
                        Stream.ofNullable(
                                objects.secretValues(installation.metadata(name))
                                        .get(Authority.CA)))
                .toList();
    }

    boolean etcdRuns() {
        return objects
                .pods(installation.namespace(), Map.of(Names.COMPONENT_LABEL, Placement.ETCD))
                .stream()
                .anyMatch(pod -> pod.getStatus().getPhase().equals("Running"));
    }

    private Subject subject(String user, Stream<String> services) {
        return new Subject(
                user,
                Stream.concat(
                                Stream.of(Subject.ETCD_CLIENT, "localhost"),
                                services.flatMap(service ->
                                        Stream.of(
                                                service,
                                                service + "." + installation.namespace() + ".svc")))
                        .toList());
    }
}
