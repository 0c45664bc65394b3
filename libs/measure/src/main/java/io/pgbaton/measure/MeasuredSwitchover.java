package io.pgbaton.measure;

import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a measured switchover. Also the JSON output of {@code switchover --measure}.
 *
 * @param passed whether the switchover completed, everything was measured, and no limit was
 *     exceeded
 * @param problems one line for each reason for failure; empty if and only if the measurement passed
 * @param through the client endpoint, without its password
 * @param switchover the last seen state of the request; null if no switchover was requested
 * @param clients the writers' statistics; null if no switchover began or it was not followed to its
 *     end
 * @param synchronousCommit the {@code synchronous_commit} of the writers' role; null if nothing was
 *     written
 * @param tableLeft the name of the scratch table, if it could not be dropped
 */
public record MeasuredSwitchover(
        boolean passed,
        List<String> problems,
        String through,
        Limits limits,
        @Nullable SwitchoverRequest switchover,
        @Nullable ClientFigures clients,
        @Nullable String synchronousCommit,
        @Nullable String tableLeft) {

    /** Collapses a server's message into a single line. */
    static String toSingleLine(String output) {
        return output.replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
    }
}
