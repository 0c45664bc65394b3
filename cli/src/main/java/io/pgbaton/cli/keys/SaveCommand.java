package io.pgbaton.cli.keys;

import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.store.Store;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code pgbaton keys save}. */
@Command(
        name = "save",
        header = "Save the configuration and recorded state of all clusters to a new file.",
        description = {
            "",
            "The file is readable only by the current user. It contains no passwords, only the names of"
                    + " password files. It includes the audit log, but not the gateway's tokens."
        },
        footer = {"# Save the keys of all clusters", "pgbaton keys save pgbaton-keys.json"})
final class SaveCommand implements Callable<Integer> {

    private final Pgbaton root;

    @Parameters(paramLabel = "FILE", description = "The file to create; it must not exist.")
    private Path file = Path.of("");

    SaveCommand(Pgbaton root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        SavedKeys keys;
        try (Store store = root.store()) {
            keys = SavedKeys.of(store, root.external().clock().instant());
        }
        keys.write(file);
        if (root.json()) {
            root.printJson(Map.of("file", file.toString(), "keys", keys.values().size()));
        } else {
            root.out().println(keys.values().size() + " keys saved to " + file);
        }
        return 0;
    }
}
