package io.pgbaton.lab.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.lab.Lab;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A JUnit extension that provides three etcd members for all tests of a class. Each test starts
 * with all members running, and they are restored after it. Declare it as a static field with
 * {@code @RegisterExtension}.
 */
final class EtcdLab
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {

    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final List<EtcdStore> connected = new ArrayList<>();
    private @Nullable Lab running;
    private int names;

    @Override
    public void beforeAll(ExtensionContext context) {
        running = Lab.builder().etcd(3).start();
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        EtcdStore store = connect();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> {
                    assertThat(store.health().quorum()).isTrue();
                    assertThat(store.health().unreachable()).isEmpty();
                });
    }

    @Override
    public void afterEach(ExtensionContext context) {
        Lab lab = lab();
        lab.healAll();
        lab.hosts().forEach(lab::thaw);
        lab.hosts().forEach(lab::start);
        connected.forEach(EtcdStore::close);
        connected.clear();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (running != null) {
            running.close();
        }
    }

    Lab lab() {
        return Objects.requireNonNull(running, "the lab is not started yet");
    }

    /** Returns a client for all members, which is closed after the test. */
    EtcdStore connect() {
        EtcdStore store = EtcdStore.connect(List.of(lab().etcdEndpoints().split(",")));
        connected.add(store);
        return store;
    }

    /** Returns a cluster name that no other test uses. */
    String cluster() {
        return "c" + names++;
    }

    /** Returns the name of the lab host that runs etcd's leader. */
    String leader(EtcdStore store) {
        String address =
                await().atMost(TIMEOUT)
                        .until(store::leaderHost, host -> host.isPresent())
                        .orElseThrow();
        return "etcd" + address.charAt(address.length() - 1);
    }
}
