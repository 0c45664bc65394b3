package io.pgbaton.gateway.http;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.container.ContainerRequestContext;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;

/**
 * Handles OPTIONS requests as GET, because HAProxy's health checks use OPTIONS by default and
 * depend on the response status.
 */
public class OptionsFilter {

    @ServerRequestFilter(preMatching = true)
    public void answerAsGet(ContainerRequestContext request) {
        if (request.getMethod().equals(HttpMethod.OPTIONS)) {
            request.setMethod(HttpMethod.GET);
        }
    }
}
