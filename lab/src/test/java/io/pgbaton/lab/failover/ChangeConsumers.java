package io.pgbaton.lab.failover;

import io.debezium.engine.ChangeEvent;
import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.format.Json;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs pg_recvlogical and Debezium's embedded engine with the settings of
 * docs/operate/change-data-capture.md. Both read the rows of {@link LoadClient}, and reconnect by
 * themselves. Debezium accepts only one host, so it connects through the pool.
 */
final class ChangeConsumers implements AutoCloseable {

    private static final Pattern TEST_DECODING =
            Pattern.compile("INSERT: id\\[bigint\\]:(-?\\d+)\\n");
    private static final Pattern DEBEZIUM = Pattern.compile("\"after\":\\{\"id\":(-?\\d+)");

    private final Path output;
    private final Process recvlogical;
    private final DebeziumEngine<ChangeEvent<String, String>> engine;
    private final Set<Long> debeziumRows = ConcurrentHashMap.newKeySet();

    /** The slot recvlogical and the publication changes must exist. Debezium creates its slot. */
    ChangeConsumers(Lab lab) throws IOException {
        Path directory = lab.run().make(lab.run().of("consumers"));
        String password = lab.nodes().getFirst().secrets().password(Role.REPLICATION);
        String hosts =
                lab.nodes().stream().map(PostgresServer::address).collect(Collectors.joining(","));
        output = Files.createFile(directory.resolve("changes"));
        ProcessBuilder builder =
                new ProcessBuilder(
                        lab.programs().folder() + "pg_recvlogical",
                        "--dbname=host=%s dbname=orders user=%s target_session_attrs=read-write connect_timeout=2 tcp_user_timeout=5000"
                                .formatted(hosts, Role.REPLICATION.user()),
                        "--slot=recvlogical",
                        "--start",
                        "--fsync-interval=1",
                        "--status-interval=1",
                        "--file=" + output);
        builder.environment().put("PGPASSWORD", password);
        recvlogical =
                builder.redirectError(directory.resolve("pg_recvlogical.log").toFile()).start();

        Properties settings = new Properties();
        settings.load(
                new StringReader(
                        """
                        name=orders
                        topic.prefix=orders
                        connector.class=io.debezium.connector.postgresql.PostgresConnector
                        plugin.name=pgoutput
                        slot.name=debezium
                        slot.failover=true
                        lsn.flush.mode=connector_and_driver
                        heartbeat.interval.ms=10000
                        publication.name=changes
                        publication.autocreate.mode=disabled
                        snapshot.mode=no_data
                        database.hostname=%s
                        database.port=6432
                        database.dbname=orders
                        database.user=%s
                        errors.max.retries=-1
                        status.update.interval.ms=1000
                        offset.flush.interval.ms=1000
                        offset.storage.file.filename=%s
                        converter.schemas.enable=false
                        """
                                .formatted(
                                        lab.pgbouncer().address(),
                                        Role.APP.user(),
                                        directory.resolve("offsets"))));
        settings.setProperty(
                "database.password", lab.nodes().getFirst().secrets().password(Role.APP));
        engine =
                DebeziumEngine.create(Json.class)
                        .using(settings)
                        .notifying(change ->
                                debeziumRows.addAll(ids(DEBEZIUM, String.valueOf(change.value()))))
                        .build();
        Thread.ofPlatform().daemon().name("debezium").start(engine);
    }

    Set<Long> receivedByRecvlogical() throws IOException {
        return ids(TEST_DECODING, Files.readString(output));
    }

    Set<Long> receivedByDebezium() {
        return Set.copyOf(debeziumRows);
    }

    private static Set<Long> ids(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(row -> Long.valueOf(row.group(1)))
                .collect(Collectors.toSet());
    }

    @Override
    public void close() throws IOException {
        recvlogical.destroyForcibly();
        engine.close();
    }
}
