package io.pgbaton.gateway.http;

import io.pgbaton.gateway.page.Manual;
import io.pgbaton.gateway.problem.Problem;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** {@code GET /docs/{page}}: serves the manual pages that alerts link to. */
@Path("/docs/{page:.+}")
public class ManualResource {

    @GET
    @Produces(MediaType.TEXT_HTML)
    @Operation(hidden = true)
    public String page(@PathParam("page") String page) {
        return Manual.html(page)
                .orElseThrow(
                        () -> new Problem(404, "no such page", "docs/README.md lists all pages."));
    }
}
