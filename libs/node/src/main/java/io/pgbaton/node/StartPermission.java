package io.pgbaton.node;

import io.pgbaton.cluster.domain.StartOverride;
import io.pgbaton.operations.rejoin.StartWithoutEtcd.Decision;
import io.pgbaton.operations.rejoin.StartWithoutEtcd.Result;
import java.nio.file.Path;
import java.time.Instant;
import java.util.OptionalInt;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** An operator's permission for a node to start while etcd is down, without a proof. */
public final class StartPermission {

    private final String node;
    private final DataDirectory directory;
    private final PostgresTools tools;

    /**
     * @param bin the directory of PostgreSQL's programs; null to find them on the PATH
     */
    public StartPermission(String node, Path data, @Nullable Path bin) {
        this.node = node;
        this.directory = new DataDirectory(data);
        this.tools = new PostgresTools(bin);
        directory.check();
    }

    /**
     * Runs this process again as the data's owner if it runs as root, and returns the exit status.
     */
    public OptionalInt rerunAsOwner() {
        return DataOwner.of(directory.data()).rerunAsOwner();
    }

    /**
     * Stores the permission in the data directory, unless the node needs none.
     *
     * @return the decision that would apply without the permission
     * @throws PreparationException if the node must not start even with it
     */
    public Decision grant(String author, String reason, Instant now) {
        directory.requireStopped();
        Decision decision = new EtcdOutage(node, directory, tools).decide();
        if (decision.result() == Result.FORBIDDEN) {
            throw new PreparationException(
                    "%s must not start without etcd, because %s; start etcd first"
                            .formatted(node, decision.why()));
        }
        if (decision.result() == Result.UNPROVEN) {
            store(author, reason, now);
        }
        return decision;
    }

    private void store(String author, String reason, Instant now) {
        try (DataDirectoryLock _ =
                directory
                        .lock()
                        .orElseThrow(() ->
                                new PreparationException(
                                        "node prepare is changing "
                                                + directory.data()
                                                + "; wait for it"))) {
            directory.requireStopped();
            AutoConf conf = DataFiles.readAutoConf(directory.data());
            conf.setJson(
                    StartOverride.SETTING,
                    new StartOverride(
                            UUID.randomUUID().toString(),
                            node,
                            directory.promise(),
                            author,
                            reason,
                            now));
            DataFiles.replaceAutoConf(directory.data(), conf);
        }
    }
}
