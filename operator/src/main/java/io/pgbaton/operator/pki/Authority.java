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
import java.util.TreeMap;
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

    /** Longer than the notice of the alert, which thus fires only if the renewal fails. */
    private static final Duration RENEWAL_PERIOD = Duration.ofDays(120);

    private static final Duration CLOCK_SKEW = Duration.ofHours(1);
    private static final int DNS_NAME = 2;

    private static final String STEP = "step";
    private static final String PREVIOUS = "previous.crt";

    /** The steps in which a CA replaces another. Their names are stored in the CA's Secret. */
    public enum Step {
        /** Both CAs are trusted, and the certificates of the previous one are kept. */
        TRUST,
        /** Both CAs are trusted, and this one issues all certificates again. */
        ISSUE,
        /** Only this CA is trusted, except by etcd members that have not been restarted. */
        DISTRUST,
        DONE
    }

    private final X509Certificate certificate;
    private final PrivateKey key;
    private final Step step;

    /** The certificates of the CAs that are still trusted, in PEM format. */
    private final String previous;

    private Authority(X509Certificate certificate, PrivateKey key, Step step, String previous) {
        this.certificate = certificate;
        this.key = key;
        this.step = step;
        this.previous = previous;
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
            return new Authority(
                    selfSigned(pair.getPublic(), pair.getPrivate(), now),
                    pair.getPrivate(),
                    Step.DONE,
                    "");
        }
        X509Certificate stored = Pem.certificate(files.getOrDefault(CERTIFICATE, ""));
        PrivateKey key = Pem.key(files.getOrDefault(KEY, ""));
        return new Authority(
                isValidUntil(stored, now.plus(CA_RENEWAL))
                        ? stored
                        : selfSigned(stored.getPublicKey(), key, now),
                key,
                Step.valueOf(files.getOrDefault(STEP, Step.DONE.name())),
                files.getOrDefault(PREVIOUS, ""));
    }

    /**
     * Returns a new CA at the first step of a replacement. That needs no key of the previous CA.
     *
     * @param trusted the certificates of the CAs that are in use; empty if they are lost too
     */
    public static Authority replacing(String trusted, Instant now) {
        Authority created = of(Map.of(), now);
        return new Authority(
                created.certificate,
                created.key,
                trusted.isEmpty() ? Step.DISTRUST : Step.TRUST,
                trusted);
    }

    public Step step() {
        return step;
    }

    /** Returns this CA at the next step of its replacement. */
    public Authority atNextStep() {
        return switch (step) {
            case TRUST -> new Authority(certificate, key, Step.ISSUE, previous);
            case ISSUE -> new Authority(certificate, key, Step.DISTRUST, "");
            case DISTRUST, DONE -> new Authority(certificate, key, Step.DONE, "");
        };
    }

    /** Returns the files from which {@link #of} restores this CA. */
    public Map<String, String> files() {
        Map<String, String> files =
                new TreeMap<>(Map.of(CERTIFICATE, Pem.of(certificate), KEY, Pem.of(key)));
        if (step != Step.DONE) {
            files.putAll(Map.of(STEP, step.name(), PREVIOUS, previous));
        }
        return files;
    }

    /** Returns whether a CA certificate has this CA's key, as its renewals do. */
    public boolean hasKeyOf(String pem) {
        try {
            return Pem.certificate(pem).getPublicKey().equals(certificate.getPublicKey());
        } catch (IllegalArgumentException damaged) {
            return false;
        }
    }

    /** Returns the file {@link #CA}: the certificates of all CAs that are trusted at this step. */
    public String trusted() {
        return Pem.of(certificate) + previous;
    }

    /** Returns whether the files of a certificate are those of the current step. */
    public boolean hasReached(Map<String, String> files) {
        return trusted().equals(files.get(CA)) && hasTrustedIssuer(files);
    }

    private boolean hasTrustedIssuer(Map<String, String> files) {
        try {
            Pem.certificate(files.getOrDefault(CERTIFICATE, "")).verify(certificate.getPublicKey());
            return true;
        } catch (IllegalArgumentException | GeneralSecurityException e) {
            return step == Step.TRUST && files.containsKey(CA) && trusted().contains(files.get(CA));
        }
    }

    /**
     * Returns the files of a certificate for the subject. An existing one is kept if it is current.
     */
    public Map<String, String> issue(Subject subject, Map<String, String> existing, Instant now) {
        if (isCurrent(subject, existing, now)) {
            Map<String, String> kept = new TreeMap<>(existing);
            kept.put(CA, trusted());
            return kept;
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
                CA, trusted(), CERTIFICATE, issued, KEY, privateKey, COMBINED, privateKey + issued);
    }

    private boolean isCurrent(Subject subject, Map<String, String> files, Instant now) {
        if (!files.keySet().containsAll(List.of(KEY, COMBINED)) || !hasTrustedIssuer(files)) {
            return false;
        }
        try {
            X509Certificate issued = Pem.certificate(files.getOrDefault(CERTIFICATE, ""));
            return isValidUntil(issued, now.plus(RENEWAL_PERIOD))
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

    private static boolean isValidUntil(X509Certificate certificate, Instant until) {
        return certificate.getNotAfter().toInstant().isAfter(until);
    }

    private static X509Certificate selfSigned(PublicKey publicKey, PrivateKey key, Instant now) {
        return sign(
                NAME,
                publicKey,
                key,
                now,
                CA_VALIDITY,
                (builder, identifiers) ->
                        builder.addExtension(
                                        Extension.basicConstraints, true, new BasicConstraints(0))
                                .addExtension(
                                        Extension.keyUsage,
                                        true,
                                        new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign))
                                .addExtension(
                                        Extension.subjectKeyIdentifier,
                                        false,
                                        identifiers.createSubjectKeyIdentifier(publicKey)));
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
