package io.pgbaton.cli.receivers;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ConfirmedWrite;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.operations.receivers.ReceiverKeys;
import io.pgbaton.operations.receivers.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code pgbaton receivers test}. */
@Command(
        name = "test",
        header =
                "Send a test alert to a receiver through the gateway, and show whether it arrives.",
        description = {
            "",
            "The test alert is not resolved automatically; close it at the receiver."
        },
        footer = {"# Send a test alert to the receiver on-call", "pgbaton receivers test on-call"})
final class TestCommand implements Callable<Integer> {

    private static final Duration POLL = Duration.ofMillis(200);

    private final Pgbaton root;

    @Parameters(
            paramLabel = "NAME",
            description = "The receiver's name, as listed by pgbaton receivers.")
    private String name = "";

    @Mixin private final Author author = new Author();

    TestCommand(Pgbaton root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        try (Store store = root.store()) {
            if (store.get(ReceiverKeys.declared(name)).isEmpty()) {
                throw ReceiversCommand.unknownReceiverError(store, name);
            }
            Sample asked =
                    new Sample(
                            UUID.randomUUID().toString(), author.name(), Instant.now(), null, null);
            Key<Sample> key = ReceiverKeys.testNotification(name);
            if (ConfirmedWrite.put(store, key, store.get(key), asked).isEmpty()) {
                throw anotherTest();
            }
            String problem = answer(store, key, asked).trouble();
            if (problem != null) {
                throw new CommandException(
                        "receiver " + name + " did not accept the test alert: " + problem);
            }
            if (root.json()) {
                root.printJson(Map.of("receiver", name, "outcome", "accepted"));
            } else {
                root.out()
                        .println(
                                "receiver "
                                        + name
                                        + " accepted the test alert; close it at the receiver");
            }
            return 0;
        }
    }

    private Sample answer(Store store, Key<Sample> key, Sample asked) {
        Versioned<Sample> last =
                Wait.every(POLL)
                        .until(
                                Sample.TIMEOUT,
                                () ->
                                        store.get(key)
                                                .filter(sample ->
                                                        sample.value().id().equals(asked.id()))
                                                .orElseThrow(this::anotherTest),
                                sample -> sample.value().answered() != null);
        if (last.value().answered() == null) {
            throw new CommandException(
                    "no gateway sent the test alert within %d s; check that a gateway of this version is running: curl http://HOST:8080/q/health/ready"
                            .formatted(Sample.TIMEOUT.toSeconds()));
        }
        ConfirmedWrite.commit(store, Change.delete(key, last));
        return last.value();
    }

    private CommandException anotherTest() {
        return new CommandException(
                "another test of receiver " + name + " is in progress; run the command again");
    }
}
