package io.pgbaton.gateway;

import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Store;
import io.quarkus.test.Mock;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicReference;

/** Replaces etcd with a store in memory, and the clock with one that a test can advance. */
@Singleton
class FakeExternalServices {

    final MemoryStore etcd = new MemoryStore();
    final AtomicReference<Instant> now =
            new AtomicReference<>(Instant.parse("2026-12-01T12:00:00Z"));

    @Produces
    @Mock
    @Singleton
    Store store() {
        return etcd;
    }

    @Produces
    @Mock
    @Singleton
    InstantSource clock() {
        return now::get;
    }
}
