package io.pgbaton.cluster.spec;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The syntax of names and addresses in a cluster file. */
final class ValueSyntax {

    private static final String HOST_NAME = "[A-Za-z0-9_][A-Za-z0-9._-]{0,252}";
    private static final String IPV6 = "[0-9A-Fa-f]{0,45}:[0-9A-Fa-f.:]{1,45}";
    private static final Pattern HOST_PORT =
            Pattern.compile("(" + HOST_NAME + "|\\[" + IPV6 + "]):[1-9][0-9]{0,4}");

    /**
     * Reads the name of a vantage or pool. The same syntax applies to the vantage name in a
     * health-monitor's settings.
     */
    static final ScalarReader<String> PLACE = ScalarReader.text(PlaceName.PATTERN, PlaceName.WORDS);

    /** Reads a name that becomes part of etcd keys and event subjects. */
    static final ScalarReader<String> NAME =
            ScalarReader.text(
                    Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"),
                    "at most 63 lower-case letters, digits and hyphens, not beginning or ending with a hyphen");

    /**
     * Reads a node name. It is also the standby's application_name and, with special characters
     * replaced by _, part of its slot name.
     */
    static final ScalarReader<String> NODE =
            ScalarReader.text(
                    Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*"),
                    "letters, digits, hyphens, dots and underscores, beginning with a letter or digit");

    static final ScalarReader<String> HOST =
            ScalarReader.text(
                            Pattern.compile(HOST_NAME + "|" + IPV6),
                            "a host name or an IP address, and set the port with the separate key port",
                            CanonicalValue::host)
                    .rejectingIf(Hosts::hostProblem);

    static final ScalarReader<Integer> PORT = ScalarReader.integer(1, 65535);

    static final ScalarReader<String> REGION =
            ScalarReader.text(
                    Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}"),
                    "letters, digits, hyphens, dots and underscores");

    /** Reads a role name, limited to characters that need no quoting in a connection string. */
    static final ScalarReader<String> ROLE =
            ScalarReader.text(
                            Pattern.compile("[^\\s\\p{Cntrl}'\"\\\\]{1,63}"),
                            "a role name of at most 63 characters, without spaces, quotes or"
                                    + " backslashes")
                    .rejectingIf(ValueSyntax::roleNameProblem);

    /**
     * Reads a database name that is valid as a key in PgBouncer's configuration file, where keys
     * cannot be quoted (libusual, cfparser.c).
     */
    static final ScalarReader<String> DATABASE =
            ScalarReader.text(
                    Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,62}"),
                    "a database name of letters, digits, _, - and .; PgBouncer's configuration file allows no"
                            + " other characters in a name");

    static final ScalarReader<String> WORD =
            ScalarReader.text(
                    Pattern.compile("[^\\p{Cntrl}]+"),
                    "a non-empty program name or argument on a single line");

    /**
     * Reads the value of a connection parameter. A scalar that YAML parses as a number is accepted
     * as text.
     */
    static final ScalarReader<String> OPTION =
            scalar -> {
                String value = scalar.getValue();
                if (value.isEmpty() || value.chars().anyMatch(Character::isISOControl)) {
                    throw new ScalarReader.Refused(
                            "\""
                                    + ScalarReader.abbreviate(value)
                                    + "\" is not valid; use a non-empty value on a single line");
                }
                return value;
            };

    static final ScalarReader<String> ENDPOINT =
            ScalarReader.text(
                            HOST_PORT,
                            "host:port with a port from 1 to 65535, for example \"10.0.0.21:6432\" or"
                                    + " \"[fd00::21]:6432\"",
                            CanonicalValue::endpoint)
                    .rejectingIf(Hosts::endpointProblem);

    private ValueSyntax() {}

    /**
     * Returns why PostgreSQL does not accept a name for a role; empty if it does
     * (src/include/catalog/pg_authid.h, acl.c).
     */
    private static Optional<String> roleNameProblem(String name) {
        if (name.getBytes(StandardCharsets.UTF_8).length > 63) {
            return Optional.of(
                    "\""
                            + ScalarReader.abbreviate(name)
                            + "\" has more than 63 bytes, so PostgreSQL would truncate it; use a shorter name");
        }
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.startsWith("pg_") || lower.equals("public") || lower.equals("none")
                ? Optional.of(name + " is reserved by PostgreSQL; use a role that can log in")
                : Optional.empty();
    }
}
