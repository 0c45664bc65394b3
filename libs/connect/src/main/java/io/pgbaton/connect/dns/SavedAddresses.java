package io.pgbaton.connect.dns;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The last known addresses of host names, for a process that starts during a DNS outage. Each name
 * has one file with one address per line. The files are only a cache, so errors are ignored.
 *
 * @param directory null if the user has no cache directory
 */
record SavedAddresses(@Nullable Path directory) {
    private static final Pattern FILE_NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]*");

    /**
     * Returns an instance that stores its files in systemd's {@code CacheDirectory}, or else in the
     * XDG cache directory.
     */
    static SavedAddresses inCacheDirectory(Map<String, String> environment) {
        return new SavedAddresses(
                path(environment, "CACHE_DIRECTORY", "dns")
                        .or(() -> path(environment, "XDG_CACHE_HOME", "pgbaton/dns"))
                        .or(() -> path(environment, "HOME", ".cache/pgbaton/dns"))
                        .orElse(null));
    }

    private static Optional<Path> path(Map<String, String> environment, String name, String below) {
        return Optional.ofNullable(environment.get(name))
                .filter(value -> value.startsWith("/"))
                .map(value -> Path.of(value, below));
    }

    /** Returns the saved addresses of a name; empty if there are none. */
    List<InetAddress> read(String name) {
        if (directory == null || !FILE_NAME.matcher(name).matches()) {
            return List.of();
        }
        try {
            return parse(name, Files.readAllLines(directory.resolve(name)));
        } catch (IOException e) {
            return List.of();
        }
    }

    /**
     * Parses numeric addresses, and skips other lines. Each result carries the host name, which TLS
     * verifies.
     */
    static List<InetAddress> parse(String name, List<String> lines) {
        List<InetAddress> addresses = new ArrayList<>();
        for (String line : lines) {
            try {
                byte[] address = InetAddress.ofLiteral(line.strip()).getAddress();
                addresses.add(InetAddress.getByAddress(name, address));
            } catch (IllegalArgumentException | UnknownHostException e) {
                log().debugf(
                                "ignoring an invalid address in the DNS cache name=%s cause=%s",
                                name, e.getMessage());
            }
        }
        return addresses;
    }

    void write(String name, List<InetAddress> addresses) {
        if (directory == null
                || !FILE_NAME.matcher(name).matches()
                || read(name).equals(addresses)) {
            return;
        }
        try {
            Path temporary = Files.createDirectories(directory).resolve("." + UUID.randomUUID());
            try {
                Files.write(
                        temporary, addresses.stream().map(InetAddress::getHostAddress).toList());
                Files.move(temporary, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(temporary);
            }
        } catch (IOException e) {
            log().debugf("cannot save addresses in the DNS cache name=%s cause=%s", name, e);
        }
    }

    /**
     * Returns the logger. A static field cannot be used, because the logging system resolves this
     * host's name while it initializes.
     */
    private static Logger log() {
        return Logger.getLogger(SavedAddresses.class);
    }
}
