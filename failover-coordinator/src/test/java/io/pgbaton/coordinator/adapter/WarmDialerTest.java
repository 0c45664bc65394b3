package io.pgbaton.coordinator.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec.Role;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that {@link WarmDialer} copes with a connection that was opened in advance and is broken by
 * the time it is needed.
 */
class WarmDialerTest {

    private static final Duration STEP = Duration.ofMillis(800);
    private static final NodeAddress PG2 = new NodeAddress("pg2", "127.0.0.12", 5432);
    private static final Login CONTROL =
            ControlSession.login(new Role("pgbaton", Path.of("/secret")));

    private final List<Connection> dialled = new CopyOnWriteArrayList<>();
    private final CountDownLatch mayConnect = new CountDownLatch(1);
    private final WarmDialer dialer =
            new WarmDialer(
                    (address, login, timeout) -> {
                        Connection made = new Connection();
                        dialled.add(made);
                        awaitLeave();
                        return made;
                    },
                    () -> 0);

    @AfterEach
    void close() {
        mayConnect.countDown();
        dialer.close();
    }

    @Test
    void shouldReturnTheConnectionOpenedInAdvance() throws NodeException {
        // Given
        Connection kept = keep();

        // When
        Session given = dialer.connect(PG2, CONTROL, STEP);
        given.query("look", STEP);

        // Then
        assertThat(dialled).containsExactly(kept);
        assertThat(kept.asked).containsExactly("look");
    }

    @Test
    void shouldCloseAConnectionWhoseLoginIsNoLongerUsed() {
        // Given
        Connection kept = keep();

        // When
        dialer.keep(List.of(PG2), List.of(ControlSession.login(new Role("new", Path.of("/new")))));

        // Then
        assertThat(kept.isOpen()).isFalse();
    }

    @Test
    void shouldReconnectIfTheFirstCheckFindsTheKeptConnectionBroken() throws NodeException {
        // Given
        Connection kept = keep();
        kept.failing = NodeException.Kind.BROKEN;

        // When
        Session given = dialer.connect(PG2, CONTROL, STEP);
        given.query("look", STEP);
        given.query("change", STEP);

        // Then
        assertThat(dialled).hasSize(2);
        assertThat(kept.isOpen()).isFalse();
        assertThat(dialled.getLast().asked).containsExactly("look", "change");
        given.abort();
        assertThat(dialled.getLast().isOpen()).isFalse();
    }

    /** The statement may have been executed before the connection broke (I11). */
    @Test
    void shouldNotRetryAStatementAfterTheFirstCheck() throws NodeException {
        // Given
        Connection kept = keep();
        Session given = dialer.connect(PG2, CONTROL, STEP);
        given.query("look", STEP);
        kept.failing = NodeException.Kind.BROKEN;

        // When, Then
        assertThatThrownBy(() -> given.query("change", STEP)).isInstanceOf(NodeException.class);
        assertThat(dialled).containsExactly(kept);
    }

    /**
     * An error or a timeout does not mean that the connection is broken: a new connection would get
     * the same result.
     */
    @ParameterizedTest
    @EnumSource(
            value = NodeException.Kind.class,
            names = {"SILENT", "SQL", "REJECTED"})
    void shouldNotReconnectForOtherErrors(NodeException.Kind kind) {
        // Given
        Connection kept = keep();
        kept.failing = kind;

        // When, Then
        assertThatThrownBy(() -> dialer.connect(PG2, CONTROL, STEP).query("look", STEP))
                .isInstanceOfSatisfying(
                        NodeException.class, e -> assertThat(e.kind()).isEqualTo(kind));
        assertThat(dialled).containsExactly(kept);
    }

    @Test
    void shouldOpenOneConnectionAtATime() {
        // When
        dialer.warm(PG2, CONTROL);
        await().until(() -> dialled.size() == 1);
        dialer.warm(PG2, CONTROL);
        mayConnect.countDown();

        // Then
        await().until(() -> dialer.hasIdleConnection(PG2, CONTROL));
        assertThat(dialled).hasSize(1);
    }

    /** An inspection needs a new connection, because it has to prove what a new session sees. */
    @Test
    void shouldUseANewConnectionForInspections() throws NodeException {
        // Given
        mayConnect.countDown();
        Login look =
                new Login(
                        new Role("pgbaton", Path.of("/secret")), "postgres", "pgbaton-look", false);

        // When
        dialer.warm(PG2, look);
        await().until(() -> dialled.size() == 1);
        dialer.connect(PG2, look, STEP);

        // Then
        assertThat(dialled).hasSize(2);
    }

    /**
     * A kept connection proves nothing, because it was accepted before the postmaster was asked to
     * reload.
     */
    @Test
    void shouldUseANewConnectionForPings() throws NodeException {
        // Given
        keep();

        // When
        dialer.ping(PG2, CONTROL, STEP);

        // Then
        assertThat(dialled).hasSize(2);
    }

    private Connection keep() {
        mayConnect.countDown();
        dialer.warm(PG2, CONTROL);
        await().until(() -> dialer.hasIdleConnection(PG2, CONTROL));
        return dialled.getFirst();
    }

    private void awaitLeave() {
        try {
            mayConnect.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static final class Connection extends FakeSession {
        private final List<String> asked = new CopyOnWriteArrayList<>();
        private volatile NodeException.@Nullable Kind failing;

        @Override
        public Rows query(String sql, Duration timeout) throws NodeException {
            if (failing != null) {
                throw new NodeException(failing, null, "it is so");
            }
            asked.add(sql);
            return new Rows(List.of(), new ArrayList<>());
        }
    }
}
