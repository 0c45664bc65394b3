package io.pgbaton.cluster.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CertificateException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CRL;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks a server's certificate against local certificate revocation lists (CRLs). As in libpq,
 * every certificate of the chain needs a current CRL of its issuer.
 */
public final class RevocationLists {

    private RevocationLists() {}

    /**
     * Checks that no certificate in a server's chain is revoked.
     *
     * @param chain the chain as the server sent it, starting with the server's own certificate
     * @param authority the file with the trusted CA certificates
     * @param sources CRL files, or directories prepared with {@code openssl rehash}
     * @throws CertificateException if a certificate is revoked, or a CRL is missing
     * @throws UnusablePem if a file cannot be read
     */
    public static void check(List<X509Certificate> chain, Path authority, List<Path> sources)
            throws CertificateException {
        List<X509CRL> lists =
                sources.stream()
                        .flatMap(source -> files(source).stream())
                        .flatMap(file -> PemFile.revocationLists(file).stream())
                        .toList();
        List<X509Certificate> trusted = PemFile.certificates(authority);
        // Use only self-signed certificates as trust anchors, so that an intermediate certificate
        // in the file is checked too.
        Set<TrustAnchor> roots =
                trusted.stream()
                        .filter(ca ->
                                ca.getSubjectX500Principal().equals(ca.getIssuerX500Principal()))
                        .map(ca -> new TrustAnchor(ca, null))
                        .collect(Collectors.toSet());
        List<Object> known = new ArrayList<>(chain);
        known.addAll(trusted);
        known.addAll(lists);
        X509CertSelector server = new X509CertSelector();
        server.setCertificate(chain.getFirst());
        if (chain.stream()
                .anyMatch(shown -> lists.stream().anyMatch(list -> list.isRevoked(shown)))) {
            throw new CertificateException("the server's certificate is revoked");
        }
        try {
            PKIXBuilderParameters parameters = new PKIXBuilderParameters(roots, server);
            parameters.addCertStore(
                    CertStore.getInstance("Collection", new CollectionCertStoreParameters(known)));
            parameters.setRevocationEnabled(true);
            CertPathBuilder.getInstance("PKIX").build(parameters);
        } catch (GeneralSecurityException e) {
            throw new CertificateException(
                    "the revocation lists in %s do not show that the server's certificate is valid: each of its CAs needs a current CRL"
                            .formatted(sources),
                    e);
        }
    }

    private static List<Path> files(Path source) {
        if (!Files.isDirectory(source)) {
            return List.of(source);
        }
        try (Stream<Path> files = Files.list(source)) {
            return files.filter(file -> file.toString().matches(".*\\.r[0-9]+")).toList();
        } catch (IOException e) {
            throw new UnusablePem(source, "cannot be read (" + e.getMessage() + ")");
        }
    }
}
