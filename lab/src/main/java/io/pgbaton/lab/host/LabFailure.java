package io.pgbaton.lab.host;

/**
 * Thrown when the lab cannot continue. Carries a message for the user: what failed and where, and
 * what to do about it.
 */
public final class LabFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String what;
    private final String advice;

    /**
     * Creates the exception.
     *
     * @param what what failed, and where
     * @param advice what to do; may span several lines
     */
    public LabFailure(String what, String advice) {
        super(what + "\n" + advice);
        this.what = what;
        this.advice = advice;
    }

    /** Works like {@link #LabFailure(String, String)}, with a cause. */
    public LabFailure(String what, String advice, Throwable cause) {
        super(what + "\n" + advice, cause);
        this.what = what;
        this.advice = advice;
    }

    public String what() {
        return what;
    }

    public String advice() {
        return advice;
    }
}
