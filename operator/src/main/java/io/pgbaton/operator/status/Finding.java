package io.pgbaton.operator.status;

/**
 * The state of one condition, without its type and times.
 *
 * @param status True, False or Unknown
 */
public record Finding(String status, String reason, String message) {

    /**
     * The reasons why a standby would replace a primary whose pod fails, but not one whose host or
     * zone fails.
     */
    public static final String SHARED_HOST = "SharedHost";

    public static final String SHARED_ZONE = "SharedZone";

    public static Finding yes(String reason, String message) {
        return new Finding("True", reason, message);
    }

    public static Finding no(String reason, String message) {
        return new Finding("False", reason, message);
    }

    public static Finding unknown(String reason, String message) {
        return new Finding("Unknown", reason, message);
    }

    public boolean isTrue() {
        return status.equals("True");
    }

    public boolean isFalse() {
        return status.equals("False");
    }
}
