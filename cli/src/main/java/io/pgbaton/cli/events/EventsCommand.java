package io.pgbaton.cli.events;

import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.SinceOption;
import io.pgbaton.cli.gateway.GatewayClient;
import io.pgbaton.events.Topic;
import io.pgbaton.operations.eventtext.CloudEventLine;
import io.pgbaton.operations.eventtext.EventLine;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code pgbaton events}. */
@Command(
        name = "events",
        header = "Print recent events, one per line; with --follow, also new ones as they occur.",
        description = {
            "",
            "The events are read from Kafka, or from --gateway: topology changes, verdicts on the primary's health, the phases of failovers and"
                    + " switchovers, pool changes, alerts, backups and audit entries. With --json, each line is a CloudEvent (structured JSON).",
            "",
            "The results of individual health probes are very numerous, so they are printed only with --topic observations."
        },
        footer = {
            "# Print the events of the last two hours",
            "pgbaton events --since 2h",
            "# Watch failovers, switchovers and alerts as they occur",
            "pgbaton events --follow --topic recovery,alerts"
        })
public final class EventsCommand implements Callable<Integer> {

    private final Pgbaton root;

    @Option(
            names = {"-f", "--follow"},
            description = "Keep printing new events until interrupted.")
    private boolean follow;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description =
                    "Start at this time, or this long ago, for example 2026-11-22T02:00:00Z or 2h (default:"
                            + " 10m).")
    private SinceOption since = new SinceOption.Back(Duration.ofMinutes(10));

    @Option(
            names = "--topic",
            split = ",",
            paramLabel = "TOPIC",
            description =
                    "Print only these topics: topology, recovery, pools, alerts, backups, observations (default: all except"
                            + " observations).")
    private List<Topic> topics = List.of();

    public EventsCommand(Pgbaton root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        Optional<GatewayClient> selected = root.gateway();
        if (selected.isEmpty()) {
            return print(root.external().events(root.brokers()));
        }
        try (GatewayClient gateway = selected.get()) {
            return print(
                    new GatewayFeed(
                            gateway,
                            root.namedCluster(),
                            root.err()::println,
                            root.external()::sleep));
        }
    }

    private int print(EventFeed feed) {
        Set<Topic> wanted =
                topics.isEmpty()
                        ? EnumSet.complementOf(EnumSet.of(Topic.OBSERVATIONS))
                        : EnumSet.copyOf(topics);
        Instant from = since.forEvents(root.external().clock().instant());
        @Nullable String cluster = root.namedCluster();
        feed.read(
                wanted,
                from,
                follow,
                envelope -> {
                    if (cluster == null || cluster.equals(envelope.data().cluster())) {
                        root.out()
                                .println(
                                        root.json()
                                                ? CloudEventLine.of(envelope)
                                                : EventLine.of(envelope));
                        root.out().flush();
                    }
                });
        return 0;
    }
}
