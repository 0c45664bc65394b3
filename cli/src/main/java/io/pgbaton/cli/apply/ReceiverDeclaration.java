package io.pgbaton.cli.apply;

import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.apply.ReceiverFile;
import io.pgbaton.operations.apply.ReceiverFile.Outcome;
import io.pgbaton.operations.audit.Requester;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Creates or updates an alert receiver, to which the gateway sends notifications. */
final class ReceiverDeclaration {

    private final Pgbaton root;
    private final boolean dryRun;

    /**
     * @param dryRun whether to report the outcome without storing anything
     */
    ReceiverDeclaration(Pgbaton root, boolean dryRun) {
        this.root = root;
        this.dryRun = dryRun;
    }

    /**
     * Stores the receiver in etcd and prints the outcome.
     *
     * @param source the file name to use in messages
     * @return the exit status
     */
    int apply(ReceiverFile file, String source, Requester requester) {
        if (root.namedCluster() != null) {
            throw new CommandException(
                    source
                            + " declares a receiver, which does not belong to a cluster; omit --cluster, and"
                            + " set spec.clusters in the file instead");
        }
        try (Store store = root.store()) {
            report(
                    file.spec().name(),
                    dryRun ? file.preview(store) : stored(file, store, requester));
            return 0;
        }
    }

    private Outcome stored(ReceiverFile file, Store store, Requester requester) {
        Optional<Outcome> outcome = file.store(store, requester, root.external().clock().instant());
        if (outcome.isEmpty()) {
            throw new CommandException(
                    "receiver "
                            + file.spec().name()
                            + " was changed concurrently; run the command again");
        }
        return outcome.get();
    }

    private void report(String receiver, Outcome outcome) {
        boolean same = outcome == Outcome.UNCHANGED;
        String word = outcome.name().toLowerCase(Locale.ROOT);
        String reported = dryRun && !same ? "would be " + word : word;
        if (root.json()) {
            root.printJson(Map.of("receiver", receiver, "outcome", reported));
            return;
        }
        String advice =
                dryRun || same
                        ? ""
                        : "; a gateway now sends alerts to it; for the delivery status, run: pgbaton receivers";
        root.out().println("receiver " + receiver + " " + reported + advice);
    }
}
