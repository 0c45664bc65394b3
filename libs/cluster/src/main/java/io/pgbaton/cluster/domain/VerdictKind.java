package io.pgbaton.cluster.domain;

import java.util.Arrays;
import java.util.Optional;

/**
 * The verdicts on a primary (docs/design/failover.md, "Detection: the verdict"). Events and values
 * in etcd hold the {@link #label} instead, so that a verdict from another version is passed on
 * unchanged.
 */
public enum VerdictKind {
    HEALTHY("healthy"),
    SUSPECTED("suspected"),
    UNREACHABLE_FROM("unreachable-from"),
    DEAD("dead"),
    SILENT("silent"),
    RESTARTING("restarting"),
    STUCK("stuck"),
    DISK_FULL("disk-full"),
    READ_ONLY("read-only"),
    NO_LOGINS("no-logins"),
    SPLIT_BRAIN("split-brain"),
    ZOMBIE("zombie"),
    INCONCLUSIVE("inconclusive");

    private final String label;

    VerdictKind(String label) {
        this.label = label;
    }

    /** Returns the verdict with the given label; empty if this version does not know it. */
    public static Optional<VerdictKind> of(String label) {
        return Arrays.stream(values()).filter(kind -> kind.label.equals(label)).findFirst();
    }

    /** Returns the verdict's name in events, metrics and the documentation. */
    public String label() {
        return label;
    }
}
