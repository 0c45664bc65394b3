package io.pgbaton.operator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.operations.status.MonitorClient;
import io.pgbaton.operator.adapter.ClusterChanges;
import io.pgbaton.operator.adapter.EtcdUsers;
import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.cluster.ControlPlane;
import io.pgbaton.operator.cluster.SystemSecrets;
import io.pgbaton.operator.objects.Installation;
import io.pgbaton.operator.objects.Names;
import io.pgbaton.operator.pki.Authority;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Sets up the control plane's Secrets and etcd users, keeps them current, and starts the
 * controller.
 */
@ApplicationScoped
public class OperatorService {

    private static final Logger LOG = Logger.getLogger(OperatorService.class);
    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final Installation installation;
    private final KubernetesObjects objects;
    private final Instance<Operator> controller;
    private final OwnCredentials credentials = new OwnCredentials();
    private volatile @Nullable Authority authority;
    private volatile @Nullable ControlPlane plane;
    private volatile @Nullable Thread thread;
    private boolean controllerStarted;

    OperatorService(OperatorConfig config, KubernetesClient client, Instance<Operator> controller) {
        OperatorConfig.Image image = config.image();
        this.installation =
                new Installation(
                        config.namespace(),
                        image.prefix(),
                        image.tag(),
                        image.pullPolicy(),
                        image.pullSecrets().orElse(List.of()),
                        config.etcd().endpoints());
        this.objects = new KubernetesObjects(client);
        this.controller = controller;
    }

    void start(@Observes StartupEvent event) {
        thread = Thread.ofVirtual().name("control-plane").start(this::run);
    }

    void stop(@Observes ShutdownEvent event) {
        Optional.ofNullable(thread).ifPresent(Thread::interrupt);
        Optional.ofNullable(plane).ifPresent(started -> started.changes().close());
    }

    /** Returns the control plane, which exists before the controller starts. */
    ControlPlane plane() {
        return Objects.requireNonNull(plane);
    }

    private void run() {
        String lastFailure = "";
        while (!Thread.currentThread().isInterrupted()) {
            try {
                maintain();
                lastFailure = "";
                LockSupport.parkNanos(INTERVAL.toNanos());
            } catch (RuntimeException e) {
                if (!e.toString().equals(lastFailure)) {
                    LOG.warnf("the control plane is not ready, retrying cause=%s", e.toString());
                }
                lastFailure = e.toString();
                LockSupport.parkNanos(RETRY.toNanos());
            }
        }
    }

    private void maintain() {
        Instant now = Instant.now();
        SystemSecrets secrets = new SystemSecrets(objects, installation.namespace());
        Authority current = secrets.ensureCertificates(now);
        authority = current;
        credentials.update(current, secrets.token(), now);
        if (plane == null) {
            EtcdStore store = EtcdStore.connect(installation.etcd(), credentials.etcd());
            MonitorClient monitors = new MonitorClient(credentials.http());
            plane =
                    new ControlPlane(
                            installation,
                            objects,
                            store,
                            new EtcdUsers(store.accounts()),
                            monitors,
                            new ClusterChanges(store, objects.client(), Names.CLUSTER_LABEL),
                            () -> Objects.requireNonNull(authority),
                            Clock.systemUTC());
        }
        // The controller starts even if etcd is down, so that the resources' status says so.
        if (!controllerStarted) {
            controllerStarted = true;
            startController();
        }
        plane().users().ensureControlPlane();
    }

    private void startController() {
        try {
            controller.get().start();
        } catch (RuntimeException e) {
            // The SDK cannot be started twice, so let Kubernetes restart the process.
            LOG.errorf(
                    e,
                    "cannot watch BatonCluster resources; check that the chart's CRD and roles are installed");
            Quarkus.asyncExit(1);
        }
    }
}
