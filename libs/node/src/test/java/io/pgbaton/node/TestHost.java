package io.pgbaton.node;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Samples;
import java.nio.file.Path;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/** Prepares nodes of the cluster orders against an in-memory store, and collects the messages. */
final class TestHost {

    final MemoryStore store = new MemoryStore();
    Runnable whileWaiting = () -> {};

    private final StringBuilder messages = new StringBuilder();

    int prepare(String node, Path data, @Nullable Path bin) {
        return prepare(new PrepareOptions(node, data, bin, false, false));
    }

    /** Returns the exit status, which is 1 after a failure. */
    int prepare(PrepareOptions options) {
        PreparationContext context =
                new PreparationContext(
                        () -> store,
                        null,
                        etcd -> {
                            // Fails while etcd is away.
                            etcd.list(Key.clustersPrefix());
                            return "orders";
                        },
                        InstantSource.fixed(Samples.NOW),
                        _ -> whileWaiting.run());
        try {
            return new NodePreparation(
                            context,
                            options,
                            what -> messages.append(options.node() + " " + what + "\n"))
                    .run();
        } catch (PreparationException e) {
            messages.append(e.getMessage()).append('\n');
            return 1;
        }
    }

    /** Returns the progress and error messages, one per line. */
    String messages() {
        return messages.toString();
    }
}
