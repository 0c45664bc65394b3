package io.pgbaton.cli.receivers;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.OptionalReason;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import io.pgbaton.operations.receivers.ReceiverKeys;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code pgbaton receivers remove}. */
@Command(
        name = "remove",
        header = "Remove a receiver, so that it gets no more alerts.",
        footer = {
            "# Stop sending alerts to the receiver on-call",
            "pgbaton receivers remove on-call"
        })
final class RemoveCommand implements Callable<Integer> {

    private final Pgbaton root;

    @Parameters(
            paramLabel = "NAME",
            description = "The receiver's name, as listed by pgbaton receivers.")
    private String name = "";

    @Mixin private final OptionalReason reason = new OptionalReason();

    @Mixin private final Author author = new Author();

    RemoveCommand(Pgbaton root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        try (Store store = root.store()) {
            Key<StoredSpec> key = ReceiverKeys.declared(name);
            Versioned<StoredSpec> declared =
                    store.get(key)
                            .orElseThrow(() -> ReceiversCommand.unknownReceiverError(store, name));
            Requester requester = author.requester(reason.text());
            OperationRecord removal =
                    OperationRecord.of(
                            OperationType.RECEIVER_REMOVE,
                            requester,
                            root.external().clock().instant(),
                            "receiver=" + name);
            if (!new AuditLog(store, AuditLog.GLOBAL)
                    .commit(removal, requester, List.of(Change.delete(key, declared)))) {
                throw new CommandException(
                        "receiver "
                                + name
                                + " was changed concurrently; check it with pgbaton receivers,"
                                + " then run the command again");
            }
            if (root.json()) {
                root.printJson(Map.of("receiver", name, "outcome", "removed"));
            } else {
                root.out().println("receiver " + name + " was removed");
            }
            return 0;
        }
    }
}
