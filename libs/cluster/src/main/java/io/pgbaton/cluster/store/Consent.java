package io.pgbaton.cluster.store;

import java.time.Duration;
import java.time.Instant;

/**
 * An operator's consent to resume managing a cluster from the state recorded on its nodes, because
 * etcd's data was lost or restored from an older copy. The cluster resumes in an epoch above all
 * that the nodes know, and the key is then deleted.
 *
 * @param author the operator who gave the consent
 */
public record Consent(String author, Instant at) {

    /**
     * How long a consent is valid. It expires because the state that it was based on may have
     * changed.
     */
    private static final Duration VALIDITY = Duration.ofHours(1);

    /** Returns whether this consent is still valid. */
    public boolean validAt(Instant now) {
        return now.isBefore(at.plus(VALIDITY));
    }
}
