package io.pgbaton.gateway.problem;

import io.pgbaton.cluster.store.Json;

/** An error that is returned to the HTTP client as RFC 9457 problem details. */
public final class Problem extends RuntimeException {
    public static final String MEDIA_TYPE = "application/problem+json";

    private static final long serialVersionUID = 1L;

    private final int status;
    private final String title;

    /**
     * Creates a problem without the optional {@code type}, so the title alone describes it.
     *
     * @param status the HTTP status
     * @param title a summary that is the same for every occurrence of the problem
     * @param detail the specifics, and what to do
     */
    public Problem(int status, String title, String detail) {
        super(detail);
        this.status = status;
        this.title = title;
    }

    public int status() {
        return status;
    }

    /** Returns the body of the response. */
    public String json() {
        return Json.mapper()
                .createObjectNode()
                .put("title", title)
                .put("status", status)
                .put("detail", getMessage())
                .toString();
    }
}
