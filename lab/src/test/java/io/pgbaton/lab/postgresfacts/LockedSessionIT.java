package io.pgbaton.lab.postgresfacts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.HigherPromiseException;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.connect.postgres.PgDialer;
import io.pgbaton.lab.fault.StoppedProcess;
import io.pgbaton.lab.server.Secrets;
import io.pgbaton.lab.server.Secrets.Role;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests I11 and I12 on a real server: two deciders connect to one node, and the older one does not
 * know that it has been replaced.
 */
@Tag("each-version")
class LockedSessionIT {

    private static final Vertx VERTX = Vertx.vertx();
    private static final Promise OLDER = new Promise(new Epoch(1), 10);
    private static final Promise NEWER = new Promise(new Epoch(2), 20);
    private static final String SETTING = "primary_conninfo";
    private static final int SIGTERM = 15;

    @RegisterExtension private static final FactsLab facts = FactsLab.of(1);

    @AfterAll
    static void closeClient() {
        VERTX.close();
    }

    @Test
    void I11_shouldTerminateAnOlderDecidersRunningStatement() throws NodeException {
        // Given
        try (ControlSession older = open(OLDER)) {
            CompletableFuture<?> sleeps = start(() -> older.execute("select pg_sleep(3600)"));
            await().atMost(FactsLab.TIMEOUT)
                    .until(() ->
                            facts.primary()
                                    .isTrue(
                                            "select exists (select from pg_stat_activity"
                                                    + " where wait_event = 'PgSleep')"));

            // When
            try (ControlSession newer = open(NEWER)) {
                // Then
                assertThat(controlSessions()).isEqualTo("1");
                assertThatExceptionOfType(CompletionException.class).isThrownBy(sleeps::join);
                assertThatExceptionOfType(NodeException.class)
                        .isThrownBy(() -> older.set(SETTING, "host=late"));
                assertThat(newer.isOpen()).isTrue();
            }
        }
        assertThat(facts.primary().inFile(SETTING)).isNull();
    }

    /**
     * V2, V4: the suspended backend has already received the statement, and would execute it when
     * it resumes.
     */
    @Test
    void I11_shouldTakeTheLockOnlyOnceALateStatementCanNoLongerRun() throws Exception {
        // Given
        try (ControlSession older = open(OLDER)) {
            StoppedProcess stalled = StoppedProcess.of(pidOf(older));
            CompletableFuture<?> late = start(() -> set(older));

            // When
            CompletableFuture<ControlSession> newer = start(() -> open(NEWER));
            await().atMost(FactsLab.TIMEOUT).until(() -> stalled.hasPending(SIGTERM));

            // Then
            assertThat(newer).isNotDone();
            stalled.close();
            try (ControlSession opened = newer.join()) {
                assertThatExceptionOfType(CompletionException.class).isThrownBy(late::join);
                assertThat(opened.fileSetting(SETTING)).isNull();
            }
        }
    }

    @Test
    void I12_shouldRefuseAnOlderDeciderOnceTheNodeHasAHigherPromise() throws NodeException {
        // Given
        try (ControlSession newer = open(NEWER)) {
            newer.raisePromise();
        }

        // Then
        assertThatExceptionOfType(HigherPromiseException.class)
                .isThrownBy(() -> open(OLDER).close());
        assertThat(facts.primary().promised()).isEqualTo(NEWER.toString());
    }

    /** The older decider must not even terminate the newer decider's session. */
    @Test
    void I12_shouldLeaveTheNewerSessionAloneWhenAnOlderDeciderComes() throws NodeException {
        // Given
        try (ControlSession newer = open(NEWER)) {
            newer.raisePromise();

            // When
            assertThatExceptionOfType(HigherPromiseException.class)
                    .isThrownBy(() -> open(OLDER).close());

            // Then
            assertThat(newer.readPromise()).isEqualTo(NEWER);
        }
    }

    private static ControlSession open(Promise promise) throws NodeException {
        FactsNode node = facts.primary();
        return ControlSession.open(
                new PgDialer(VERTX),
                new NodeAddress(node.name(), facts.lab().node(node.name()).address(), 5432),
                ControlSession.login(
                        new ClusterSpec.Role(
                                Role.CONTROL.user(),
                                new Secrets(facts.lab().run()).file(Role.CONTROL))),
                promise,
                step -> {},
                Duration.ofSeconds(20));
    }

    private static boolean set(ControlSession control) throws NodeException {
        control.set(SETTING, "host=late");
        return true;
    }

    private static long pidOf(ControlSession control) throws NodeException {
        return Long.parseLong(String.valueOf(control.execute("select pg_backend_pid()").single()));
    }

    private static String controlSessions() {
        return String.valueOf(
                facts.primary()
                        .ask(
                                "select count(*) from pg_stat_activity where application_name = "
                                        + Sql.literal(ControlSession.APPLICATION_NAME)));
    }

    /** Runs a task on a new virtual thread. */
    private static <T> CompletableFuture<T> start(Callable<T> work) {
        CompletableFuture<T> done = new CompletableFuture<>();
        Thread.ofVirtual()
                .start(() -> {
                    try {
                        done.complete(work.call());
                    } catch (Exception e) {
                        done.completeExceptionally(e);
                    }
                });
        return done;
    }
}
