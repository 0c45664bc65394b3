package io.pgbaton.operator.pki;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * The installation's certificate authority (CA). Certificates are given and returned as the files
 * of a Secret, with the names that cert-manager uses.
 */
public final class Authority {

    public static final String CA = "ca.crt";
    public static final String CERTIFICATE = "tls.crt";
    public static final String KEY = "tls.key";

    /** The key followed by the certificate, which Kafka needs in one file. */
    private static final String COMBINED = "tls-combined.pem";

    private static final X500Name NAME = new X500Name("CN=pgbaton-authority");
    private static final Duration CA_VALIDITY = Duration.ofDays(3650);
    private static final Duration CA_RENEWAL = Duration.ofDays(1000);
    private static final Duration VALIDITY = Duration.ofDays(800);
    private static final Duration RENEWAL = Duration.ofDays(90);
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);
    private static final int DNS_NAME = 2;

    private final X509Certificate certificate;
    private final PrivateKey key;

    private Authority(X509Certificate certificate, PrivateKey key) {
        this.certificate = certificate;
        this.key = key;
    }

    /**
     * Returns the CA in these files, or a new one if there are none. A certificate that expires
     * soon is renewed with the same key, so that those it has signed remain valid.
     *
     * @throws IllegalArgumentException if the files are damaged
     */
    public static Authority of(Map<String, String> files, Instant now) {
        if (files.isEmpty()) {
            KeyPair pair = newKeys();
            return selfSigned(pair.getPublic(), pair.getPrivate(), now);
        }
        X509Certificate stored = Pem.certificate(files.getOrDefault(CERTIFICATE, ""));
        PrivateKey key = Pem.key(files.getOrDefault(KEY, ""));
        return lasts(stored, now.plus(CA_RENEWAL))
                ? new Authority(stored, key)
                : selfSigned(stored.getPublicKey(), key, now);
    }

    /** Returns the files from which {@link #of} restores this CA. */
    public Map<String, String> files() {
        return Map.of(CERTIFICATE, certificatePem(), KEY, Pem.of(key));
    }

    public String certificatePem() {
        return Pem.of(certificate);
    }

    /**
     * Returns the existing files if they have a current certificate of this CA for the subject, and
     * otherwise new ones.
     */
    public Map<String, String> issue(Subject subject, Map<String, String> existing, Instant now) {
        if (isCurrent(subject, existing, now)) {
            return existing;
        }
        KeyPair pair = newKeys();
        GeneralNames hosts =
                new GeneralNames(
                        subject.hosts().stream()
                                .map(host -> new GeneralName(GeneralName.dNSName, host))
                                .toArray(GeneralName[]::new));
        String issued =
                Pem.of(
                        sign(
                                new X500Name("CN=" + subject.commonName()),
                                pair.getPublic(),
                                key,
                                now,
                                VALIDITY,
                                (builder, identifiers) ->
                                        builder.addExtension(
                                                        Extension.subjectAlternativeName,
                                                        false,
                                                        hosts)
                                                .addExtension(
                                                        Extension.authorityKeyIdentifier,
                                                        false,
                                                        identifiers.createAuthorityKeyIdentifier(
                                                                certificate.getPublicKey()))
                                                .addExtension(
                                                        Extension.extendedKeyUsage,
                                                        false,
                                                        new ExtendedKeyUsage(
                                                                new KeyPurposeId[] {
                                                                    KeyPurposeId.id_kp_serverAuth,
                                                                    KeyPurposeId.id_kp_clientAuth
                                                                }))));
        String privateKey = Pem.of(pair.getPrivate());
        return Map.of(
                CA,
                certificatePem(),
                CERTIFICATE,
                issued,
                KEY,
                privateKey,
                COMBINED,
                privateKey + issued);
    }

    private boolean isCurrent(Subject subject, Map<String, String> files, Instant now) {
        if (!files.keySet().containsAll(List.of(KEY, COMBINED))
                || !certificatePem().equals(files.get(CA))) {
            return false;
        }
        try {
            X509Certificate issued = Pem.certificate(files.getOrDefault(CERTIFICATE, ""));
            return lasts(issued, now.plus(RENEWAL))
                    && issued.getSubjectX500Principal()
                            .getName()
                            .equals("CN=" + subject.commonName())
                    && List.copyOf(
                                    Objects.requireNonNullElse(
                                            issued.getSubjectAlternativeNames(), List.of()))
                            .equals(
                                    subject.hosts().stream()
                                            .map(host -> List.of(DNS_NAME, host))
                                            .toList());
        } catch (IllegalArgumentException | GeneralSecurityException damaged) {
            return false;
        }
    }

    private static boolean lasts(X509Certificate certificate, Instant until) {
        return certificate.getNotAfter().toInstant().isAfter(until);
    }

    private static Authority selfSigned(PublicKey publicKey, PrivateKey key, Instant now) {
        return new Authority(
                sign(
                        NAME,
                        publicKey,
                        key,
                        now,
                        CA_VALIDITY,
                        (builder, identifiers) ->
                                builder.addExtension(
                                                Extension.basicConstraints,
                                                true,
                                                new BasicConstraints(0))
                                        .addExtension(
                                                Extension.keyUsage,
                                                true,
                                                new KeyUsage(
                                                        KeyUsage.keyCertSign | KeyUsage.cRLSign))
                                        .addExtension(
                                                Extension.subjectKeyIdentifier,
                                                false,
                                                identifiers.createSubjectKeyIdentifier(publicKey))),
                key);
    }

    @FunctionalInterface
    private interface Extensions {
        void addTo(X509v3CertificateBuilder builder, JcaX509ExtensionUtils identifiers)
                throws IOException;
    }

    private static X509Certificate sign(
            X500Name subject,
            PublicKey publicKey,
            PrivateKey signer,
            Instant now,
            Duration validity,
            Extensions extensions) {
        try {
            X509v3CertificateBuilder builder =
                    new JcaX509v3CertificateBuilder(
                            NAME,
                            new BigInteger(127, new SecureRandom()),
                            Date.from(now.minus(CLOCK_SKEW)),
                            Date.from(now.plus(validity)),
                            subject,
                            publicKey);
            extensions.addTo(builder, new JcaX509ExtensionUtils());
            return new JcaX509CertificateConverter()
                    .getCertificate(
                            builder.build(
                                    new JcaContentSignerBuilder("SHA256withECDSA").build(signer)));
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("cannot sign the certificate of " + subject, e);
        }
    }

    private static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM cannot generate elliptic-curve keys", e);
        }
    }
}
