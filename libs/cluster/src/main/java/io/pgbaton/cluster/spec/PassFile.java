package io.pgbaton.cluster.spec;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.text.UserFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads libpq's password file, {@code .pgpass} (PostgreSQL, "The Password File"). */
public final class PassFile {

    private static final int HOST = 0;
    private static final int PORT = 1;
    private static final int DATABASE = 2;
    private static final int USER = 3;
    private static final int PASSWORD = 4;

    private PassFile() {}

    /**
     * Returns the first password in the file that matches the user and any of a cluster's nodes;
     * empty if there is none or the file cannot be read.
     */
    public static Optional<String> password(Path file, String user, List<ClusterSpec.Node> nodes) {
        return password(file, user, null, nodes.stream().map(ClusterSpec.Node::address).toList());
    }

    /**
     * Returns the first password in the file that matches the user, the database and any of the
     * given servers; empty if there is none or the file cannot be read.
     *
     * @param database the database name; null to match any
     */
    public static Optional<String> password(
            Path file, String user, @Nullable String database, List<NodeAddress> nodes) {
        try {
            return UserFile.read(file)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(PassFile::fields)
                    .filter(fields -> fields.size() > PASSWORD)
                    .filter(fields -> List.of(user, "*").contains(fields.get(USER)))
                    .filter(fields ->
                            database == null
                                    || List.of(database, "*").contains(fields.get(DATABASE)))
                    .filter(fields -> nodes.stream().anyMatch(node -> fits(fields, node)))
                    .map(fields -> fields.get(PASSWORD))
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static boolean fits(List<String> fields, NodeAddress node) {
        return List.of(node.host(), "*").contains(fields.get(HOST))
                && List.of(Integer.toString(node.port()), "*").contains(fields.get(PORT));
    }

    /**
     * Splits a line at its colons. A colon or backslash within a field is escaped with a backslash.
     */
    private static List<String> fields(String line) {
        List<String> fields = new ArrayList<>();
        StringBuilder field = new StringBuilder();
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c == '\\' && i + 1 < line.length()) {
                field.append(line.charAt(++i));
            } else if (c == ':' && fields.size() < PASSWORD) {
                fields.add(field.toString());
                field.setLength(0);
            } else {
                field.append(c);
            }
        }
        fields.add(field.toString());
        return fields;
    }
}
