package io.pgbaton.cli.history;

import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.IdentityOverride;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code pgbaton history}. */
@Command(
        name = "history",
        header =
                "List a cluster's failovers and switchovers (epochs) with their outcome and duration.",
        description = {
            "",
            "With an epoch number, the command shows the steps of that failover or switchover and their times.",
            "The column MS is the time from the start to the last step, in milliseconds."
        },
        footer = {
            "# List the failovers and switchovers",
            "pgbaton history",
            "# Show the steps of epoch 3",
            "pgbaton history 3"
        })
public final class HistoryCommand extends ClusterCommand {

    @Parameters(arity = "0..1", paramLabel = "EPOCH", description = "Show the steps of this epoch.")
    private @Nullable Long epoch;

    public HistoryCommand(Pgbaton root) {
        super(root);
    }

    @Override
    protected int run(Store store, String cluster) {
        List<EpochRecord> epochs = RecordedEpochs.read(store, cluster);
        if (epoch == null) {
            list(store, cluster, epochs);
        } else {
            show(store, cluster, epochs, epoch);
        }
        return 0;
    }

    private void list(Store store, String cluster, List<EpochRecord> epochs) {
        if (top().json()) {
            top().printJson(epochs);
        } else if (epochs.isEmpty()) {
            top().out()
                    .println(
                            "cluster " + cluster + " has no epochs, because it is not adopted yet");
        } else {
            top().out().println(HistoryText.table(epochs));
            List<IdentityOverride> overrides =
                    ClusterSnapshot.read(store, cluster)
                            .values(Key.overridesPrefix(cluster), IdentityOverride.class);
            if (!overrides.isEmpty()) {
                top().out().println("\n" + HistoryText.overrides(overrides));
            }
        }
    }

    private void show(Store store, String cluster, List<EpochRecord> epochs, long wanted) {
        EpochRecord record =
                epochs.stream()
                        .filter(e -> e.epoch().number() == wanted)
                        .findFirst()
                        .orElseThrow(() ->
                                new CommandException(
                                        "cluster "
                                                + cluster
                                                + " has no epoch "
                                                + wanted
                                                + "; to list the epochs, run: pgbaton history"));
        if (top().json()) {
            top().printJson(record);
        } else {
            top().out().println(HistoryText.steps(record, rejoins(store, cluster, wanted)));
        }
    }

    private static List<Rejoin> rejoins(Store store, String cluster, long epoch) {
        return store.list(Key.rejoinsPrefix(cluster)).entries().stream()
                .map(entry -> store.read(entry, Rejoin.class).value())
                .filter(rejoin -> rejoin.epoch().number() == epoch)
                .toList();
    }
}
