package io.pgbaton.operator;

import io.pgbaton.operations.pod.PodReport;
import io.quarkus.runtime.annotations.RegisterForReflection;

/**
 * Registers the types that no other service reads as JSON for reflection in native builds. The
 * shared types are registered in the cluster module.
 */
@RegisterForReflection(targets = PodReport.class)
final class NativeReflection {
    private NativeReflection() {}
}
