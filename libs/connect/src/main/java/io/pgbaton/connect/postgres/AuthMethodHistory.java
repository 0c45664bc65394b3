package io.pgbaton.connect.postgres;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Remembers how each unverified server has asked for the password, so that an impostor at a failed
 * node's address does not receive it in clear text. Thread-safe.
 */
final class AuthMethodHistory {

    private static final Logger LOG = Logger.getLogger(AuthMethodHistory.class);

    private final Map<String, Boolean> hashed = new ConcurrentHashMap<>();

    /**
     * Records that a server has used challenge-response authentication, such as scram-sha-256 or
     * md5.
     */
    void recordChallengeResponse(String server) {
        hashed.put(server, true);
    }

    /**
     * Returns whether a server may receive the password in clear text, which is the case if it has
     * never used another method. Such a server has {@code password}, {@code ldap} or {@code pam} in
     * its pg_hba.conf.
     */
    boolean allowsCleartextPassword(String server) {
        Boolean before = hashed.putIfAbsent(server, false);
        if (before == null) {
            LOG.warnf(
                    "password sent in clear text to an unverified server server=%s advice=use sslmode verify-full, or scram-sha-256",
                    server);
        }
        return before == null || !before;
    }
}
