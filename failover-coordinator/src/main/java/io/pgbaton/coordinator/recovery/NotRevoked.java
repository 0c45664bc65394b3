package io.pgbaton.coordinator.recovery;

/**
 * Thrown when a standby could not be revoked, and therefore does not count toward the revoked
 * voters that a promotion needs. The message gives the reason.
 */
class NotRevoked extends Exception {
    private static final long serialVersionUID = 1L;

    NotRevoked(String message) {
        super(message);
    }
}
