package io.pgbaton.node;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Guards against a defect of {@code pg_rewind} in PostgreSQL 15, which takes each server's timeline
 * from its latest checkpoint (T16). If either server has changed timelines since, {@code pg_rewind}
 * can report "no rewind required" for data that has diverged.
 *
 * @param target the data directory to rewind
 */
record RewindTimelines(Path target, PostgresTools tools) {

    /**
     * Returns whether {@code pg_rewind} would see the target's timeline. If not, the target must be
     * re-cloned.
     */
    boolean targetIsRewindable() {
        return !isAffected()
                || tools.tryReadControlFile(target)
                        .filter(control -> !control.stoppedBeforeRestartpointOnTimeline())
                        .isPresent();
    }

    /**
     * Requests a checkpoint on the source if necessary, and returns whether {@code pg_rewind} would
     * now see the source's timeline.
     */
    boolean prepareSource(ClusterSpec.Node source, ClusterSpec spec) {
        return !isAffected()
                || hasCheckpointOnTimeline(source, spec)
                || (tools.select("checkpoint", source, spec).isPresent()
                        && hasCheckpointOnTimeline(source, spec));
    }

    private boolean hasCheckpointOnTimeline(ClusterSpec.Node source, ClusterSpec spec) {
        Optional<String> checkpoint =
                tools.select("select timeline_id from pg_control_checkpoint()", source, spec)
                        .map(String::strip);
        return checkpoint.isPresent() && checkpoint.equals(tools.timeline(source, spec));
    }

    private boolean isAffected() {
        Path file = target.resolve("PG_VERSION");
        try {
            return Files.readString(file).strip().equals("15");
        } catch (IOException e) {
            throw new PreparationException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }
}
