package io.pgbaton.connect.postgres;

import io.pgbaton.cluster.access.ServerAddress;
import java.net.InetAddress;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Compares a host with the names in a server's certificate by libpq's rules (PostgreSQL manual,
 * "Client Verification of Server Certificates"). Unlike Java's rules for HTTPS, these accept an IP
 * address in the common name, and host names with an underscore.
 */
final class CertificateNames {

    /** Types of subject alternative names (RFC 5280). */
    private static final int DNS_NAME = 2;

    private static final int IP_ADDRESS = 7;

    /** One attribute of a distinguished name in the form of RFC 2253. */
    private static final Pattern ATTRIBUTE =
            Pattern.compile("([^=]+)=((?:[^\\\\,+]|\\\\.)*+)[,+]?");

    private CertificateNames() {}

    /**
     * Verifies that a server's certificate matches a host name or IP address.
     *
     * @throws CertificateException if the certificate is not for this host
     */
    static void check(X509Certificate certificate, String host) throws CertificateException {
        boolean numeric = ServerAddress.isIpLiteral(host);
        List<String> names = alternatives(certificate, DNS_NAME);
        List<String> addresses = alternatives(certificate, IP_ADDRESS);
        if ((numeric ? addresses : names).isEmpty()) {
            names.addAll(commonName(certificate));
        }
        if (names.stream().anyMatch(name -> matches(name, host))
                || (numeric && addresses.stream().anyMatch(address -> same(address, host)))) {
            return;
        }
        names.addAll(addresses);
        throw new CertificateException(
                "the server's certificate is for %s, not for %s"
                        .formatted(names.isEmpty() ? "no host" : String.join(", ", names), host));
    }

    private static boolean same(String address, String host) {
        return ServerAddress.isIpLiteral(address)
                && !address.contains("/")
                && InetAddress.ofLiteral(address).equals(InetAddress.ofLiteral(host));
    }

    /**
     * Returns whether a certificate's name matches a host. A wildcard matches exactly the first
     * label.
     */
    private static boolean matches(String name, String host) {
        int dot = host.indexOf('.');
        return name.equalsIgnoreCase(host)
                || (dot > 0 && name.equalsIgnoreCase("*" + host.substring(dot)));
    }

    private static List<String> alternatives(X509Certificate certificate, int type)
            throws CertificateException {
        Collection<List<?>> all = certificate.getSubjectAlternativeNames();
        List<String> names = new ArrayList<>();
        if (all != null) {
            all.stream()
                    .filter(name -> name.getFirst().equals(type))
                    .forEach(name -> names.add(name.get(1).toString()));
        }
        return names;
    }

    /**
     * Returns the common name that libpq uses: the first one in the certificate, which is the last
     * one in RFC 2253 notation.
     */
    private static List<String> commonName(X509Certificate certificate) {
        return ATTRIBUTE
                .matcher(certificate.getSubjectX500Principal().getName())
                .results()
                .filter(attribute -> attribute.group(1).equals("CN"))
                .map(attribute -> attribute.group(2))
                .reduce((_, last) -> last)
                .stream()
                .toList();
    }
}
