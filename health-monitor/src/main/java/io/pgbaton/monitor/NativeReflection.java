package io.pgbaton.monitor;

import io.pgbaton.cluster.store.Store.StoreHealth;
import io.quarkus.runtime.annotations.RegisterForReflection;

/**
 * Registers the types that only this service serializes as JSON for reflection in native builds.
 * The shared types are registered in the cluster module.
 */
@RegisterForReflection(targets = {Observations.Newest.class, StoreHealth.class})
final class NativeReflection {
    private NativeReflection() {}
}
