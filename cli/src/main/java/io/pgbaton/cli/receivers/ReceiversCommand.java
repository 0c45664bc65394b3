package io.pgbaton.cli.receivers;

import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Table;
import io.pgbaton.cli.Times;
import io.pgbaton.cluster.spec.InvalidSpec;
import io.pgbaton.cluster.spec.ReceiverSpec;
import io.pgbaton.cluster.spec.ReceiverSpecReader;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.operations.receivers.Delivery;
import io.pgbaton.operations.receivers.ReceiverKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code pgbaton receivers}. */
@Command(
        name = "receivers",
        header = "List the alert receivers and their delivery status.",
        description = {
            "",
            "To add a receiver, run pgbaton apply -f FILE; see docs/operate/monitoring.md."
        },
        footer = {"# Show whether alerts are being delivered", "pgbaton receivers"})
public final class ReceiversCommand implements Callable<Integer> {

    private final Pgbaton root;

    private ReceiversCommand(Pgbaton root) {
        this.root = root;
    }

    /** Returns this command with its subcommands. */
    public static CommandLine line(Pgbaton root) {
        return new CommandLine(new ReceiversCommand(root))
                .addSubcommand(new RemoveCommand(root))
                .addSubcommand(new TestCommand(root));
    }

    /**
     * One receiver in the command's output.
     *
     * @param clusters the clusters whose alerts it receives; empty for all
     * @param trouble why its stored definition is invalid; null if it is valid
     */
    record Line(
            String receiver,
            @Nullable String format,
            List<String> clusters,
            @Nullable Delivery delivery,
            @Nullable String trouble) {}

    @Override
    public Integer call() {
        try (Store store = root.store()) {
            List<Line> lines = new ArrayList<>();
            for (Store.RawEntry entry : store.list(ReceiverKeys.declaredPrefix()).entries()) {
                lines.add(line(store, entry));
            }
            if (root.json()) {
                root.printJson(lines);
            } else if (lines.isEmpty()) {
                root.out()
                        .println(
                                "no receiver is declared; docs/operate/monitoring.md has an example");
            } else {
                root.out().println(table(lines));
            }
            return 0;
        }
    }

    /** Returns the error for an unknown receiver name, which lists the known ones. */
    static CommandException unknownReceiverError(Store store, String name) {
        List<String> known =
                store.list(ReceiverKeys.declaredPrefix()).entries().stream()
                        .map(e -> e.path().substring(ReceiverKeys.declaredPrefix().length()))
                        .toList();
        return new CommandException(
                "there is no receiver "
                        + name
                        + "; known receivers: "
                        + (known.isEmpty() ? "none" : String.join(", ", known)));
    }

    private static Line line(Store store, Store.RawEntry entry) {
        String name = entry.path().substring(ReceiverKeys.declaredPrefix().length());
        @Nullable Delivery delivery =
                store.get(ReceiverKeys.delivery(name)).map(found -> found.value()).orElse(null);
        try {
            ReceiverSpec receiver =
                    ReceiverSpecReader.readStored(
                            store.read(entry, StoredSpec.class).value().yaml());
            return new Line(
                    name,
                    receiver.format().name().toLowerCase(Locale.ROOT),
                    receiver.clusters(),
                    delivery,
                    null);
        } catch (InvalidSpec e) {
            return new Line(name, null, List.of(), delivery, e.getMessage());
        }
    }

    private static String table(List<Line> lines) {
        Table table = new Table("RECEIVER", "FORMAT", "CLUSTERS", "STATE");
        for (Line line : lines) {
            String format = line.format();
            table.row(
                    line.receiver(),
                    format == null ? "-" : format,
                    line.clusters().isEmpty() ? "all" : String.join(", ", line.clusters()),
                    state(line));
        }
        return table.toString();
    }

    private static String state(Line line) {
        Delivery delivery = line.delivery();
        String unread = line.trouble();
        if (unread != null) {
            return unread;
        }
        if (delivery == null) {
            return "nothing sent yet";
        }
        String problem = delivery.trouble();
        return problem == null
                ? "accepting alerts since " + Times.seconds(delivery.since())
                : "FAILING since " + Times.seconds(delivery.since()) + ": " + problem;
    }
}
