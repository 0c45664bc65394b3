package io.pgbaton.operations.patroni;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A member of a Patroni cluster, as described by its own leased key in etcd.
 *
 * @param api the address of its REST API
 * @param noFailoverTags the tags that prevent its promotion, as written in Patroni's configuration
 * @param noSyncTag the tag that prevents it from being a synchronous standby; null if there is none
 */
public record PatroniMember(
        String name,
        String host,
        int port,
        ServerAddress api,
        List<String> noFailoverTags,
        @Nullable String noSyncTag) {

    private static final int POSTGRES = 5432;

    /**
     * Parses the value of a member's key. Returns empty if the member has not published its
     * addresses yet.
     */
    static Optional<PatroniMember> of(String name, JsonNode value) {
        try {
            ServerAddress postgres = ServerAddress.parse(value.path("conn_url").asText());
            return Optional.of(
                    new PatroniMember(
                            name,
                            postgres.host(),
                            postgres.port() < 0 ? POSTGRES : postgres.port(),
                            ServerAddress.parseHttp(value.path("api_url").asText()),
                            excludingTags(value.path("tags"), "nofailover", "failover_priority"),
                            excludingTags(value.path("tags"), "nosync", "sync_priority").stream()
                                    .findFirst()
                                    .orElse(null)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns those of the two tags that exclude the member. As in patroni/tags.py, the priority
     * has no effect if the flag is present and false.
     */
    private static List<String> excludingTags(JsonNode tags, String flag, String priority) {
        List<String> found = new ArrayList<>();
        if (PatroniValues.isSet(tags.path(flag))) {
            found.add(tags.path(flag).isBoolean() ? flag : flag + ": " + tags.path(flag));
        } else if (tags.hasNonNull(flag)) {
            return List.of();
        }
        if (PatroniValues.excludes(tags.path(priority))) {
            found.add(priority + ": " + tags.path(priority).asText());
        }
        return List.copyOf(found);
    }

    /** Returns whether the member may be promoted. */
    public boolean candidate() {
        return noFailoverTags.isEmpty();
    }

    /**
     * Names the tags that prevent the member's promotion, for example {@code the tag
     * failover_priority: 0}.
     */
    public String noFailoverCause() {
        return (noFailoverTags.size() == 1 ? "the tag " : "the tags ")
                + String.join(" and ", noFailoverTags);
    }

    /** Returns the member as a node that pgbaton can monitor. */
    public ClusterSpec.Node node() {
        return new ClusterSpec.Node(name, host, port, "default", 100, candidate());
    }
}
