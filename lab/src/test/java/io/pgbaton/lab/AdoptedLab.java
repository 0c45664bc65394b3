package io.pgbaton.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit extension that provides one lab for all tests of a class. All servers and services are
 * running, pgbaton has adopted the cluster, and each test starts with a healthy cluster. Hosts that
 * a failed test left killed, frozen or partitioned are repaired before the next test. If the repair
 * fails, the remaining tests fail immediately instead of each waiting for a healthy cluster.
 *
 * <p>Declare it as a static field with {@code @RegisterExtension}. Use a {@link SharedLab} if the
 * class does not need a lab of its own.
 */
public sealed class AdoptedLab
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback
        permits SharedLab {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final UnaryOperator<LabBuilder> how;
    private @Nullable Lab running;
    private @Nullable LabFailure beyondRepair;

    public AdoptedLab() {
        this(builder -> builder);
    }

    /**
     * Creates an extension with a customized lab.
     *
     * @param how modifies a builder that already includes all servers and services; called before
     *     any {@code @BeforeAll} method
     */
    public AdoptedLab(UnaryOperator<LabBuilder> how) {
        this.how = how;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        use(adopted());
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        if (beyondRepair != null) {
            throw new LabFailure(
                    "after an earlier test this lab could not be repaired",
                    "See what that test says.",
                    beyondRepair);
        }
        Health.await(lab());
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (context.getExecutionException().isEmpty() || beyondRepair()) {
            return;
        }
        FailureDetails.addTo(context.getExecutionException().orElseThrow(), lab());
        try {
            new Repair(lab()).repairAll();
        } catch (LabFailure e) {
            beyondRepair = e;
            throw e;
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (running != null) {
            running.close();
        }
    }

    /**
     * Starts a lab and has pgbaton adopt its cluster. Stops the lab again if the adoption fails.
     */
    final Lab adopted() {
        Lab lab = how.apply(Lab.builder().everything()).start();
        try {
            LabAdoption.adopt(lab, "0s");
            return lab;
        } catch (RuntimeException e) {
            lab.close();
            throw e;
        }
    }

    final void use(Lab lab) {
        running = lab;
    }

    /** Returns whether the lab could not be repaired after a failed test. */
    final boolean beyondRepair() {
        return beyondRepair != null;
    }

    public Lab lab() {
        return Objects.requireNonNull(running, "the lab is not started yet");
    }

    public EtcdJsonClient etcd() {
        return new EtcdJsonClient(lab());
    }

    /** Returns the current topology from etcd. */
    public Topology topology() {
        return etcd().get(Key.topology(LabClusterFile.CLUSTER)).orElseThrow();
    }

    /**
     * Starts clients that write through PgBouncer: 4 connections, 100 inserts per second in total.
     */
    public LoadClient load() {
        return LoadClient.start(() -> lab().pgbouncer().connect(new Properties()), 4, 100);
    }

    /** Waits until 200 more of the clients' writes have been acknowledged. */
    public void awaitWrites(LoadClient load) {
        long enough = load.acknowledgedCount() + 200;
        Await.until(
                () ->
                        "the clients to write; their errors: "
                                + load.report(System.nanoTime()).errors(),
                TIMEOUT,
                Duration.ofMillis(10),
                () -> load.acknowledgedCount() >= enough);
    }

    /**
     * Waits for more writes, stops the clients, and asserts that {@code primary} is the only
     * writable node and has every acknowledged write.
     */
    public void assertWritesGoOn(LoadClient load, String primary) {
        awaitWrites(load);
        load.stop();
        assertThat(writable()).containsExactly(primary);
        try (Connection connection = lab().node(primary).connect(Role.APP, "orders")) {
            assertThat(load.missingOn(connection)).isZero();
        } catch (SQLException e) {
            throw new AssertionError("cannot read the clients' rows back from " + primary, e);
        }
    }

    /** Waits until the output of {@code pgbaton status} contains all of these parts. */
    public void awaitStatus(String... parts) {
        await().atMost(TIMEOUT.multipliedBy(2))
                .untilAsserted(() -> assertThat(LabAdoption.status(lab())).contains(parts));
    }

    /** Returns the names of the nodes that accept writes. */
    public List<String> writable() {
        return new ClusterInspector(lab().nodes())
                .writable().stream().map(PostgresServer::name).toList();
    }
}
