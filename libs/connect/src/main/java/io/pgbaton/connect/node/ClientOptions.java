package io.pgbaton.connect.node;

import io.pgbaton.cluster.access.ConnectionString;
import io.pgbaton.cluster.spec.Encryption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The validated libpq parameters that secure a connection (PostgreSQL manual, "Parameter Key
 * Words").
 *
 * @param hostName the name that the server's certificate must match with {@code verify-full}
 * @param methods the authentication methods that the server may request ({@code require_auth})
 * @param peer the operating system user that must own a Unix-domain socket, or null for any user
 * @param serverOptions the text sent to the server as {@code options}, or empty for none
 */
public record ClientOptions(
        String hostName,
        Tls tls,
        Requirement channelBinding,
        Set<String> methods,
        @Nullable String peer,
        String serverOptions) {

    private static final List<String> METHODS =
            List.of("password", "md5", "gss", "sspi", "scram-sha-256", "oauth", "none");

    private static final List<String> VERSIONS = List.of("TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3");

    /** Whether a feature is never used, used if the server offers it, or required. */
    public enum Requirement {
        DISABLE,
        PREFER,
        REQUIRE
    }

    /**
     * The TLS parameters of a connection.
     *
     * @param passphrase the passphrase of the client's key, or null if none was given
     * @param revocationLists the files and directories with certificate revocation lists
     * @param versions the protocol versions that may be used
     * @param direct whether the handshake starts without an SSLRequest
     * @param sni whether the host name is sent in the handshake
     * @param certificateRequired whether the server must request the client's certificate
     */
    public record Tls(
            Encryption encryption,
            @Nullable String passphrase,
            List<Path> revocationLists,
            List<String> versions,
            boolean direct,
            boolean sni,
            boolean certificateRequired) {

        @Override
        public String toString() {
            // Omit the passphrase, which is secret.
            return encryption.toString();
        }
    }

    /**
     * Reads the security parameters of a connection string. The host name is set later, by {@link
     * #forHost}.
     *
     * @throws IllegalArgumentException if a parameter is invalid; the message says why and what to
     *     do
     */
    static ClientOptions of(ConnectionString string) {
        String binding = choice(string, "channel_binding", "prefer", "disable", "require");
        return new ClientOptions(
                "",
                tls(string),
                Requirement.valueOf(binding.toUpperCase(Locale.ROOT)),
                string.value("require_auth")
                        .map(ClientOptions::methods)
                        .orElse(Set.copyOf(METHODS)),
                string.value("requirepeer").orElse(null),
                string.value("options").orElse(""));
    }

    ClientOptions forHost(String name) {
        return new ClientOptions(name, tls, channelBinding, methods, peer, serverOptions);
    }

    private static Set<String> methods(String list) {
        boolean negated = list.startsWith("!");
        Set<String> named = new HashSet<>();
        for (String entry : list.split(",", -1)) {
            String method = entry.startsWith("!") ? entry.substring(1) : entry;
            if (entry.startsWith("!") != negated || !METHODS.contains(method)) {
                throw new IllegalArgumentException(
                        "require_auth must list methods from %s, and either all or none of them must be prefixed with !"
                                .formatted(METHODS));
            }
            named.add(method);
        }
        return Set.copyOf(METHODS.stream().filter(one -> named.contains(one) != negated).toList());
    }

    private static Tls tls(ConnectionString string) {
        Path directory = string.home().resolve(".postgresql");
        String certificateMode = choice(string, "sslcertmode", "allow", "disable", "require");
        Encryption encryption = encryption(string, directory, !certificateMode.equals("disable"));
        boolean direct = choice(string, "sslnegotiation", "postgres", "direct").equals("direct");
        if (direct && encryption.mode().compareTo(Encryption.Mode.REQUIRE) < 0) {
            throw new IllegalArgumentException(
                    "sslnegotiation=direct requires sslmode require, verify-ca or verify-full");
        }
        return new Tls(
                encryption,
                string.value("sslpassword").orElse(null),
                revocationLists(string, directory, encryption),
                versions(string),
                direct,
                string.value("sslsni").orElse("1").startsWith("1"),
                certificateMode.equals("require"));
    }

    private static Encryption encryption(
            ConnectionString string, Path directory, boolean sendsCertificate) {
        String word = string.value("sslmode").orElse("prefer");
        Encryption.Mode mode =
                Arrays.stream(Encryption.Mode.values())
                        .filter(known -> known.toString().equals(word))
                        .findFirst()
                        .orElseThrow(() -> noneOf("sslmode", List.of(Encryption.Mode.values())));
        boolean system = string.value("sslrootcert").filter("system"::equals).isPresent();
        Path root = system ? null : file(string, "sslrootcert", directory.resolve("root.crt"));
        Path cert =
                sendsCertificate
                        ? file(string, "sslcert", directory.resolve("postgresql.crt"))
                        : null;
        Path key =
                cert == null ? null : file(string, "sslkey", directory.resolve("postgresql.key"));
        if (cert != null && key == null) {
            throw new IllegalArgumentException(
                    "the private key for " + cert + " is missing; specify it with sslkey");
        }
        if (mode == Encryption.Mode.VERIFY_CA && root == null) {
            throw new IllegalArgumentException(
                    "sslmode verify-ca requires your own CA certificate; specify its file with sslrootcert");
        }
        return new Encryption(system ? Encryption.Mode.VERIFY_FULL : mode, root, cert, key);
    }

    private static List<Path> revocationLists(
            ConnectionString string, Path directory, Encryption encryption) {
        List<Path> lists = new ArrayList<>();
        string.value("sslcrl").map(Path::of).ifPresent(lists::add);
        string.value("sslcrldir").map(Path::of).ifPresent(lists::add);
        if (encryption.rootCert() == null) {
            if (!lists.isEmpty() && encryption.mode() != Encryption.Mode.DISABLE) {
                throw new IllegalArgumentException(
                        "sslcrl and sslcrldir require your own CA certificate; specify its file with sslrootcert");
            }
        } else if (lists.isEmpty() && Files.exists(directory.resolve("root.crl"))) {
            lists.add(directory.resolve("root.crl"));
        }
        return List.copyOf(lists);
    }

    private static List<String> versions(ConnectionString string) {
        int least = version(string, "ssl_min_protocol_version").orElse(VERSIONS.indexOf("TLSv1.2"));
        int most = version(string, "ssl_max_protocol_version").orElse(VERSIONS.size() - 1);
        if (least > most) {
            throw new IllegalArgumentException(
                    "ssl_max_protocol_version is lower than ssl_min_protocol_version; correct one of them");
        }
        return VERSIONS.subList(least, most + 1);
    }

    private static Optional<Integer> version(ConnectionString string, String keyword) {
        return string.value(keyword)
                .map(word ->
                        VERSIONS.stream()
                                .filter(word::equalsIgnoreCase)
                                .findFirst()
                                .orElseThrow(() -> noneOf(keyword, VERSIONS)))
                .map(VERSIONS::indexOf);
    }

    /**
     * Returns the value of a parameter that must be one of the given choices. The first choice is
     * the default.
     */
    private static String choice(ConnectionString string, String keyword, String... choices) {
        String word = string.value(keyword).orElse(choices[0]);
        if (!List.of(choices).contains(word)) {
            throw noneOf(keyword, List.of(choices));
        }
        return word;
    }

    private static IllegalArgumentException noneOf(String keyword, List<?> choices) {
        return new IllegalArgumentException("%s must be one of %s".formatted(keyword, choices));
    }

    private static @Nullable Path file(ConnectionString string, String keyword, Path usual) {
        return string.value(keyword).map(Path::of).orElse(Files.exists(usual) ? usual : null);
    }
}
