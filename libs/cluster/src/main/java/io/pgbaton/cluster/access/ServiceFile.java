package io.pgbaton.cluster.access;

import io.pgbaton.cluster.text.UserFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads libpq's connection service file (PostgreSQL manual, "The Connection Service File";
 * fe-connect.c, parseServiceInfo). Error messages never quote a line of the file, because it may
 * contain a password.
 */
final class ServiceFile {

    /**
     * The values of {@code pg_config --sysconfdir} on Debian, with the PGDG RPMs, and on other
     * systems.
     */
    private static final List<String> SYSTEM_DIRECTORIES =
            List.of("/etc/postgresql-common", "/etc/sysconfig/pgsql", "/etc/postgresql", "/etc");

    private ServiceFile() {}

    /**
     * Returns the parameters of a service, from the first file that defines it.
     *
     * @param userFile the per-user service file; empty for {@code ~/.pg_service.conf}
     * @param systemDirectory the directory of the system-wide service file; empty to search the
     *     directories that distributions use
     * @throws IllegalArgumentException if no file defines the service, or its definition cannot be
     *     used
     */
    static Map<String, String> read(
            String service, String userFile, String systemDirectory, Path home) {
        List<Path> files = new ArrayList<>();
        files.add(userFile.isEmpty() ? home.resolve(".pg_service.conf") : Path.of(userFile));
        if (!userFile.isEmpty() && !Files.exists(files.getFirst())) {
            throw new IllegalArgumentException(
                    "service file %s does not exist; correct PGSERVICEFILE".formatted(userFile));
        }
        (systemDirectory.isEmpty() ? SYSTEM_DIRECTORIES.stream() : Stream.of(systemDirectory))
                .map(directory -> Path.of(directory, "pg_service.conf"))
                .filter(Files::exists)
                .findFirst()
                .ifPresent(files::add);
        return files.stream()
                .filter(Files::exists)
                .flatMap(file -> section(file, service).stream())
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "service \"%s\" is not defined in %s; correct its name, or set PGSERVICEFILE"
                                        .formatted(
                                                service,
                                                files.stream()
                                                        .map(Path::toString)
                                                        .collect(Collectors.joining(" or ")))));
    }

    private static Optional<Map<String, String>> section(Path file, String service) {
        List<String> lines = lines(file);
        int header = 0;
        while (header < lines.size() && !lines.get(header).startsWith("[" + service + "]")) {
            header++;
        }
        if (header == lines.size()) {
            return Optional.empty();
        }
        Map<String, String> keywords = new HashMap<>();
        for (int i = header + 1; i < lines.size() && !lines.get(i).startsWith("["); i++) {
            if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
                try {
                    // In libpq the first value of a parameter wins.
                    parameter(lines.get(i)).forEach(keywords::putIfAbsent);
                } catch (IllegalArgumentException e) {
                    throw new IllegalArgumentException(
                            "service file %s, line %d: %s".formatted(file, i + 1, e.getMessage()),
                            e);
                }
            }
        }
        return Optional.of(keywords);
    }

    private static Map<String, String> parameter(String line) {
        if (line.startsWith("ldap")) {
            throw new IllegalArgumentException(
                    "LDAP lookups are not supported; put the parameters in the service file");
        }
        if (!line.matches("\\w+\\s*=.*")) {
            throw new IllegalArgumentException("syntax error; expected keyword=value");
        }
        String keyword = line.substring(0, line.indexOf('=')).strip();
        if (keyword.equals("service") || keyword.equals("servicefile")) {
            throw new IllegalArgumentException(
                    "a service cannot refer to another service; remove the line");
        }
        return LibpqKeywords.validateAndNormalize(
                Map.of(keyword, line.substring(line.indexOf('=') + 1)));
    }

    private static List<String> lines(Path file) {
        try {
            return UserFile.read(file).lines().map(String::strip).toList();
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "service file %s cannot be read; check that it is a text file that this user may read"
                            .formatted(file),
                    e);
        }
    }
}
