package io.pgbaton.operations.adoption;

import io.pgbaton.cluster.domain.Promise;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state of one node that adoption checks, as reported by the node itself.
 *
 * @param upstream the {@code host:port} from which its WAL receiver streams; null if it does not
 *     stream
 * @param address the server's own IP address, as the server sees it
 * @param followers the client addresses of the standbys that stream from this node
 * @param schemaReady whether the objects that grants.sql creates exist
 * @param lacking the statements of grants.sql that are missing on this node, one for each privilege
 */
public record NodeFacts(
        String node,
        boolean inRecovery,
        String systemIdentifier,
        int serverVersion,
        int timeline,
        boolean readOnly,
        Promise promised,
        @Nullable String upstream,
        @Nullable String address,
        Set<String> followers,
        boolean schemaReady,
        List<String> lacking,
        boolean rewindable) {}
