package io.pgbaton.operations.adoption;

import io.pgbaton.cluster.domain.Promise;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds the facts of a node that can be adopted, so that a test can change them one at a time. */
final class Facts {

    private final String node;
    private boolean standby;
    private @Nullable String upstream;
    private @Nullable String address;
    private Set<String> followers = Set.of();
    private String system = "7000";
    private int version = 170011;
    private boolean readOnly;
    private Promise promised = Promise.NONE;
    private boolean schema = true;
    private List<String> lacking = List.of();

    Facts(String node) {
        this.node = node;
    }

    Facts follows(@Nullable String endpoint) {
        standby = true;
        upstream = endpoint;
        return this;
    }

    Facts at(String own) {
        address = own;
        return this;
    }

    Facts followedFrom(String... addresses) {
        followers = Set.of(addresses);
        return this;
    }

    Facts system(String identifier) {
        system = identifier;
        return this;
    }

    Facts version(int number) {
        version = number;
        return this;
    }

    Facts asReadOnly() {
        readOnly = true;
        return this;
    }

    Facts promised(Promise promise) {
        promised = promise;
        return this;
    }

    Facts withoutSchema() {
        schema = false;
        return this;
    }

    Facts lacking(List<String> privileges) {
        lacking = privileges;
        return this;
    }

    NodeFacts build() {
        return new NodeFacts(
                node, standby, system, version, 7, readOnly, promised, upstream, address, followers,
                schema, lacking, true);
    }
}
