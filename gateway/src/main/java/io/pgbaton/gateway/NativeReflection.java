package io.pgbaton.gateway;

import io.pgbaton.gateway.http.LoginResource;
import io.pgbaton.gateway.page.Page;
import io.pgbaton.operations.status.Headline;
import io.quarkus.runtime.annotations.RegisterForReflection;

/**
 * Registers the types that only the gateway serializes to JSON for reflection in a native image.
 * The cluster module registers the shared ones.
 */
@RegisterForReflection(
        targets = {
            Page.class,
            Page.Card.class,
            Page.Recovery.class,
            Page.ReceiverLine.class,
            Page.Line.class,
            Headline.class,
            LoginResource.CurrentLogin.class
        })
final class NativeReflection {
    private NativeReflection() {}
}
