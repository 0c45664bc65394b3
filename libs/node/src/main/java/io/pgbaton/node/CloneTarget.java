package io.pgbaton.node;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directories into which a base backup writes. pg_basebackup accepts only empty ones, which the
 * root of a file system is not. The WAL and each tablespace are therefore written to a
 * subdirectory, and moved up afterwards.
 *
 * @param data the new data directory
 * @param own the external directories of the data that is replaced
 * @param version the source's major version
 * @param bytes the size of the source's default tablespace, or zero if it is unknown
 * @param tablespaces the locations of the source's tablespaces
 */
record CloneTarget(Path data, Volumes own, String version, long bytes, List<Path> tablespaces) {

    private static final String STAGING = "pgsql_tmp_clone";

    /** Every role may read the size of its database's default tablespace, but of no other. */
    private static final String LAYOUT =
            """
            select unnest(array[
                (current_setting('server_version_num')::int / 10000)::text,
                coalesce((select pg_tablespace_size(dattablespace) from pg_database
                           where datname = current_database() and dattablespace = 1663), 0)::text]
                || array(select pg_tablespace_location(oid) from pg_tablespace where pg_tablespace_location(oid) like '/%'))\
            """;

    /** Asks the source for its layout, and returns empty if it does not answer. */
    static Optional<CloneTarget> query(
            Path data,
            Volumes own,
            ClusterSpec.Node source,
            ClusterSpec spec,
            PostgresTools tools) {
        return tools.select(LAYOUT, source, spec)
                .map(output -> output.lines().toList())
                .map(rows ->
                        new CloneTarget(
                                data,
                                own,
                                rows.getFirst(),
                                Long.parseLong(rows.get(1)),
                                rows.stream().skip(2).map(Path::of).toList()));
    }

    /**
     * Checks that each directory can be written, and has no other data of this version.
     *
     * @throws PreparationException if not
     */
    void requireWritable() {
        for (Path directory : externalDirectories()) {
            if (!Files.isWritable(existingAncestor(directory))) {
                throw new PreparationException(
                        "the base backup cannot write to %s; create that directory for the user that owns the data, and run the command again"
                                .formatted(directory));
            }
        }
        for (Path tablespace : tablespaces) {
            for (Path entry : DataFiles.list(realPath(tablespace))) {
                if (Volumes.name(entry).startsWith("PG_" + version + "_")
                        && !own.isOwnTablespaceDirectory(entry)) {
                    throw new PreparationException(
                            "the base backup would overwrite %s; move it elsewhere, and run the command again"
                                    .formatted(entry));
                }
            }
        }
    }

    /**
     * Checks that the copy fits once the present data is deleted.
     *
     * @throws PreparationException if not
     */
    void requireSpace() {
        long available = existingAncestor(data).toFile().getUsableSpace();
        if (available < bytes && Files.exists(data)) {
            try (Stream<Path> files = Files.walk(data)) {
                available += files.mapToLong(file -> file.toFile().length()).sum();
            } catch (IOException e) {
                throw DataFiles.failure("read", data, e);
            }
        }
        if (available < bytes) {
            throw new PreparationException(
                    "the base backup needs %d MB, but %s has room for only %d MB; enlarge its file system, and run the command again"
                            .formatted(bytes >> 20, data, available >> 20));
        }
    }

    /** Deletes the node's old files in the external directories, and an earlier attempt's. */
    void clear() {
        own.deleteServerFiles();
        externalDirectories().forEach(place -> DataFiles.deleteRecursively(place.resolve(STAGING)));
    }

    /** Returns the options that tell pg_basebackup where to write. */
    List<String> options() {
        List<String> options = new ArrayList<>(List.of("--pgdata=" + data));
        own.wal().ifPresent(wal -> options.add("--waldir=" + wal.resolve(STAGING)));
        for (Path tablespace : tablespaces) {
            String escaped = tablespace.toString().replace("=", "\\=");
            options.add("--tablespace-mapping=%s=%s/%s".formatted(escaped, escaped, STAGING));
        }
        return options;
    }

    /**
     * Moves the WAL and the tablespaces of a complete backup up, and corrects the links to them.
     */
    void finish() {
        List<Path> links = new ArrayList<>(DataFiles.list(data.resolve("pg_tblspc")));
        links.add(data.resolve("pg_wal"));
        for (Path link : links) {
            try {
                if (Files.isSymbolicLink(link) && Files.readSymbolicLink(link).endsWith(STAGING)) {
                    moveUp(link, Files.readSymbolicLink(link));
                }
            } catch (IOException e) {
                throw DataFiles.failure("move the files of", link, e);
            }
        }
    }

    private static void moveUp(Path link, Path staging) throws IOException {
        Path place = Objects.requireNonNull(staging.getParent());
        for (Path entry : DataFiles.list(staging)) {
            Files.move(entry, place.resolve(entry.getFileName()), StandardCopyOption.ATOMIC_MOVE);
        }
        Files.delete(staging);
        DataFiles.sync(place);
        Files.delete(link);
        Files.createSymbolicLink(link, place);
        DataFiles.sync(Objects.requireNonNull(link.getParent()));
    }

    private List<Path> externalDirectories() {
        return Stream.concat(own.wal().stream(), tablespaces.stream()).toList();
    }

    private static Path existingAncestor(Path path) {
        Path parent = path.toAbsolutePath().getParent();
        return Files.exists(path) || parent == null ? path : existingAncestor(parent);
    }

    private static Path realPath(Path path) {
        try {
            return Files.exists(path) ? path.toRealPath() : path;
        } catch (IOException e) {
            throw DataFiles.failure("read", path, e);
        }
    }
}
