package io.pgbaton.operator;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.pgbaton.cluster.time.MainLoops;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.operations.status.MonitorClient;
import io.pgbaton.operator.adapter.ClusterChanges;
import io.pgbaton.operator.adapter.EtcdUsers;
import io.pgbaton.operator.adapter.HostWatch;
import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.authority.AuthorityKeeper;
import io.pgbaton.operator.authority.ControlPlaneCertificates;
import io.pgbaton.operator.cluster.ControlPlane;
import io.pgbaton.operator.cluster.ControlPlaneSpread;
import io.pgbaton.operator.cluster.SystemSecrets;
import io.pgbaton.operator.objects.Installation;
import io.pgbaton.operator.objects.Names;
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
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Sets up the control plane's Secrets and etcd users, keeps them current, and starts the
 * controller.
 */
@ApplicationScoped
public class OperatorService {

    private static final Logger LOG = Logger.getLogger(OperatorService.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    /**
     * The interval at which the watched pods are checked for shared hosts. This sends no request.
     */
    private static final Duration PLACEMENT_CHECK_INTERVAL = Duration.ofSeconds(5);

    private final Installation installation;
    private final KubernetesObjects objects;
    private final Instance<Operator> controller;
    private final OwnCredentials credentials = new OwnCredentials();
    private final AuthorityKeeper authority;
    private volatile @Nullable ControlPlane plane;
    private volatile @Nullable Thread thread;
    private @Nullable ControlPlaneSpread spread;
    private boolean controllerStarted;

    OperatorService(OperatorConfig config, KubernetesClient client, Instance<Operator> controller) {
        OperatorConfig.Image image = config.image();
        this.installation =
                new Installation(
                        config.namespace(),
                        config.namespaces().orElse(List.of()),
                        image.prefix(),
                        image.tag(),
                        image.architecture().orElse(""),
                        image.pullPolicy(),
                        image.pullSecrets().orElse(List.of()),
                        config.etcd().endpoints(),
                        config.networkPolicies(),
                        List.of(
                                client.getKubernetesSerialization()
                                        .unmarshal(
                                                config.metricsFrom(), NetworkPolicyPeer[].class)));
        this.objects = new KubernetesObjects(client);
        this.authority = new AuthorityKeeper(objects, installation);
        this.controller = controller;
    }

    void start(@Observes StartupEvent event) {
        MainLoops.shared().startWatchdog();
        thread =
                Thread.ofVirtual()
                        .name("control-plane")
                        .start(() -> MainLoops.shared().watch(this::run));
    }

    void stop(@Observes ShutdownEvent event) {
        Optional.ofNullable(thread).ifPresent(Thread::interrupt);
        Optional.ofNullable(plane)
                .ifPresent(started -> {
                    started.changes().close();
                    started.hosts().close();
                });
    }

    /** Returns the control plane, which exists before the controller starts. */
    ControlPlane controlPlane() {
        return Objects.requireNonNull(plane);
    }

    private void run(Runnable advance) {
        String lastFailure = "";
        long due = System.nanoTime();
        while (!Thread.currentThread().isInterrupted()) {
            advance.run();
            try {
                if (!authority.isSettled() || System.nanoTime() - due >= 0) {
                    maintain();
                    due = System.nanoTime() + INTERVAL.toNanos();
                }
                Objects.requireNonNull(spread).advance();
                lastFailure = "";
                Wait.sleep(PLACEMENT_CHECK_INTERVAL);
            } catch (RuntimeException e) {
                if (!e.toString().equals(lastFailure)) {
                    LOG.warnf("the control plane is not ready, retrying cause=%s", e.toString());
                }
                lastFailure = e.toString();
                Wait.sleep(RETRY_DELAY);
            }
        }
    }

    private void maintain() {
        Instant now = Instant.now();
        authority.maintain(now);
        credentials.update(
                new ControlPlaneCertificates(objects, installation).etcdAdministrator(now),
                new SystemSecrets(objects, installation).token(now));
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
                            new HostWatch(objects.client(), installation.namespace()),
                            authority,
                            Clock.systemUTC());
            spread = new ControlPlaneSpread(plane);
        }
        // The controller starts even if etcd is down, so that the resources' status says so.
        if (!controllerStarted) {
            controllerStarted = true;
            startController();
        }
        controlPlane().users().ensureControlPlane();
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
