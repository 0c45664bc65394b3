package io.pgbaton.lab.postgresfacts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.lab.HostState;
import io.pgbaton.lab.Lab;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit extension that provides a primary and its standbys, without pgbaton's services, for all
 * tests of a class. A standby is recloned before another test uses it, and changes to the primary
 * are reverted after each test.
 */
final class FactsLab implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {

    /**
     * The timeout for events that must eventually happen. No test draws a conclusion from its
     * expiry.
     */
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    static final String NAMES = "synchronous_standby_names";

    private static final String PRIMARY = "pg1";

    private final int nodes;
    private final Set<String> used = new HashSet<>();
    private @Nullable Lab lab;

    private FactsLab(int nodes) {
        this.nodes = nodes;
    }

    /** Creates a lab with the given number of nodes; pg1 is the primary. */
    static FactsLab of(int nodes) {
        return new FactsLab(nodes);
    }

    @Override
    public void beforeAll(ExtensionContext tests) {
        lab = Lab.builder().nodes(nodes).start();
        primary().write("create table words (word text)");
    }

    @Override
    public void afterEach(ExtensionContext test) {
        lab().thaw(PRIMARY);
        primary().reset(Promise.SETTING);
        primary().reset("primary_conninfo");
        primary().resetAndLoad(NAMES);
    }

    @Override
    public void afterAll(ExtensionContext tests) {
        lab().close();
    }

    Lab lab() {
        if (lab == null) {
            throw new IllegalStateException("not started");
        }
        return lab;
    }

    FactsNode primary() {
        return new FactsNode(lab(), PRIMARY);
    }

    /**
     * Returns a streaming standby that has replayed all of the primary's WAL and has unmodified
     * settings.
     */
    FactsNode standby(String name) {
        FactsNode standby = new FactsNode(lab(), name);
        if (!used.add(name)) {
            lab().kill(name);
            lab().reclone(name, PRIMARY);
            standby.resetAndLoad(NAMES);
        }
        String end = primary().flushed();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> {
                    assertThat(standby.receiverStatus()).isEqualTo("streaming");
                    assertThat(standby.replayedUpTo(end)).isTrue();
                });
        return standby;
    }

    /** Kills a node's host and restarts it from its data on disk. */
    void restart(FactsNode node) {
        lab().kill(node.name());
        lab().start(node.name());
    }

    /** Stops a server immediately, without a checkpoint, like {@code pg_ctl stop -m immediate}. */
    void stopImmediately(FactsNode node) {
        lab().signal(node.name(), "QUIT");
        await().atMost(TIMEOUT).until(() -> lab().state(node.name()) == HostState.DOWN);
    }
}
