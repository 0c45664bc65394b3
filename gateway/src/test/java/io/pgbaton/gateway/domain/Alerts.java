package io.pgbaton.gateway.domain;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.spec.ReceiverSpec;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** Alerts and receivers for tests. */
public final class Alerts {

    public static final Instant NOON = Instant.parse("2026-12-20T12:00:00Z");

    private Alerts() {}

    public static FiringAlert alert(String name, String severity, Instant since) {
        return new FiringAlert(
                "pg1", name, severity, "pg1 <needs> you & me", "refusals.md#" + name, since);
    }

    /** Returns a CloudEvents receiver whose messages are signed with the secret in a file. */
    public static ReceiverSpec receiver(Path url, Path secret, String... clusters) {
        return new ReceiverSpec(
                "on-call", ReceiverSpec.Format.CLOUDEVENTS, url, secret, null, List.of(clusters));
    }
}
