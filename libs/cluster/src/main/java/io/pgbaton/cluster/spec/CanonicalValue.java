package io.pgbaton.cluster.spec;

import io.pgbaton.cluster.access.ServerAddress;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts a rejected value to its canonical form if its meaning is unambiguous. Each method
 * returns null otherwise.
 */
final class CanonicalValue {

    /**
     * The spellings of true that YAML 1.1 or PostgreSQL accept. Case is ignored, because Python
     * programs print {@code True}.
     */
    private static final Set<String> TRUE = Set.of("true", "yes", "on", "t", "y", "1");

    private static final Set<String> FALSE = Set.of("false", "no", "off", "f", "n", "0");

    private static final String UNITS = "kMGT";

    private static final Pattern SIZE =
            Pattern.compile("([0-9]{1,6}(?:\\.[0-9]{1,9})?)([%s])B".formatted(UNITS));

    private CanonicalValue() {}

    /** Normalizes an integer. Templates often put quotes around numbers. */
    static @Nullable String integer(String written) {
        String number = written.strip();
        return number.matches("0|[1-9][0-9]{0,17}") ? number : null;
    }

    static @Nullable String canonicalBoolean(String written) {
        String word = written.strip().toLowerCase(Locale.ROOT);
        return TRUE.contains(word) ? "true" : FALSE.contains(word) ? "false" : null;
    }

    static @Nullable String duration(String written) {
        return Quantity.lenientDuration(written).map(Quantity::format).orElse(null);
    }

    /**
     * Normalizes a size. PostgreSQL prints a space before the unit, and accepts fractions and
     * terabytes.
     */
    static @Nullable String size(String written) {
        String joined = written.replaceAll("\\s+", "");
        if (Quantity.size(joined).isPresent()) {
            return joined;
        }
        Matcher size = SIZE.matcher(joined);
        return size.matches()
                ? new BigDecimal(size.group(1))
                        .multiply(BigDecimal.valueOf(1L << 10 * (1 + UNITS.indexOf(size.group(2)))))
                        .setScale(0, RoundingMode.HALF_EVEN)
                        .toPlainString()
                : null;
    }

    /**
     * Normalizes a host. It removes the brackets from an IPv6 address, which needs them only before
     * a port, and converts an internationalized name to ASCII.
     */
    static @Nullable String host(String written) {
        ServerAddress server = server(written);
        return server == null || server.port() >= 0 ? null : quoted(server.host());
    }

    static @Nullable String endpoint(String written) {
        ServerAddress server = server(written);
        return server == null || server.port() < 0 ? null : quoted(server.toString());
    }

    private static @Nullable ServerAddress server(String written) {
        try {
            ServerAddress read = ServerAddress.parse(written);
            boolean plain = read.scheme().isEmpty() && read.login() == null;
            return plain && read.rest().isEmpty() ? read : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static String quoted(String text) {
        return '"' + text + '"';
    }

    static @Nullable String oneOf(List<String> known, String written) {
        String word = written.strip().toLowerCase(Locale.ROOT).replace('_', '-');
        return known.contains(word) ? word : null;
    }
}
