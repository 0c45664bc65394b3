package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.connect.node.NodeException;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Prepares revoked standbys to follow the candidate while its promotion is in progress, by applying
 * the settings of step 8 that have no effect without an upstream ({@link Repointing#prepare}). The
 * standbys are repointed only after the timeline switch has been observed.
 */
final class RepointPreparation {

    private final Repointing repointing;
    private final QuorumRule rule;
    private final Map<String, AsyncStep<Kept>> begun = new TreeMap<>();

    /** The {@code restore_command} saved on a node, or null if there is none. */
    private record Kept(@Nullable String restoreCommand) {}

    private RepointPreparation(NodeAccess access, QuorumRule rule) {
        this.repointing = new Repointing(access);
        this.rule = rule;
    }

    /** Returns an instance that prepares no standby in advance, but each one on demand. */
    static RepointPreparation onDemand(NodeAccess access, QuorumRule rule) {
        return new RepointPreparation(access, rule);
    }

    /** Starts preparing all these standbys now, except the rule's primary. */
    static RepointPreparation startAll(
            NodeAccess access, QuorumRule rule, Collection<Standby> revoked) {
        RepointPreparation preparation = new RepointPreparation(access, rule);
        for (Standby standby : revoked) {
            if (!standby.node().equals(rule.primary())) {
                AsyncStep<Kept> ready =
                        AsyncStep.start(
                                "ready-" + standby.node(), () -> preparation.ready(standby));
                preparation.begun.put(standby.node(), ready);
            }
        }
        return preparation;
    }

    /**
     * Waits until a standby is prepared, and returns the {@code restore_command} saved on it, or
     * null if there is none. Throws if the preparation failed.
     */
    @Nullable String awaitSavedRestoreCommand(Standby standby) throws NodeException {
        AsyncStep<Kept> ready = begun.get(standby.node());
        return (ready == null ? ready(standby) : ready.join()).restoreCommand();
    }

    private Kept ready(Standby standby) throws NodeException {
        return new Kept(repointing.prepare(standby.control(), rule));
    }
}
