package io.pgbaton.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The data directory of an old primary, for tests. */
final class OldPrimaryFiles {

    static final List<AutoConf.Setting> FOLLOW =
            List.of(
                    new AutoConf.Setting("primary_conninfo", "host='pg2' port=5432"),
                    new AutoConf.Setting("default_transaction_read_only", "off"));

    private OldPrimaryFiles() {}

    /** Creates the directory {@code data} in the given directory, and returns its path. */
    static Path createIn(Path directory) throws IOException {
        Path data = Files.createDirectory(directory.resolve("data"));
        Files.writeString(data.resolve("PG_VERSION"), "17\n");
        Files.writeString(data.resolve("postgresql.conf"), "port = 5432\n");
        Files.writeString(
                data.resolve("postgresql.auto.conf"),
                """
                pgbaton.promised = '4_77'
                default_transaction_read_only = 'on'
                primary_conninfo = 'host=''old'' options=''a\\\\b'''
                """);
        return data;
    }
}
