package io.pgbaton.pools.adapter.http;

import io.pgbaton.pools.PoolsService;
import io.pgbaton.pools.reconcile.PoolStatus;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;

/** Serves {@code GET /pools}, which returns the most recently observed status of every pool. */
@Path("/pools")
public class PoolsResource {

    private final PoolsService service;

    PoolsResource(PoolsService service) {
        this.service = service;
    }

    @GET
    @Produces(MediaType.APPLICATION_JSON)
    public List<PoolStatus> pools() {
        return service.pools();
    }
}
