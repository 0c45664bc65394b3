package io.pgbaton.gateway.http;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.cluster.store.Json;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/**
 * Provides the JSON mapper of {@code pgbaton --json}, so that API responses have the same format.
 */
@Singleton
public class JsonMapperProducer {

    @Produces
    @Singleton
    ObjectMapper mapper() {
        return Json.mapper();
    }
}
