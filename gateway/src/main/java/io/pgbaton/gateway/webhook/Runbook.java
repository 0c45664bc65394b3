package io.pgbaton.gateway.webhook;

import org.jspecify.annotations.Nullable;

/**
 * A reference to the runbook of an alert.
 *
 * @param place the page and its anchor, relative to docs/
 * @param page the public URL of the gateway's web page, which serves the docs; null if it is not
 *     configured
 */
record Runbook(String place, @Nullable String page) {

    /** Returns the runbook's URL, or null if the gateway's URL is not configured. */
    @Nullable String address() {
        return page == null ? null : page.replaceFirst("/+$", "") + "/docs/" + place;
    }

    /**
     * Returns the URL or else a textual reference. That omits ".md", because chat programs would
     * turn a name such as "alerts.md" into a link.
     */
    String urlOrReference() {
        String address = address();
        return address == null ? "see pgbaton's docs, " + place.replace(".md#", ", ") : address;
    }
}
