package io.pgbaton.backup.tool;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Explains why a repository's storage, usually S3, cannot be read or written.
 *
 * @param advice the problem and how to fix it
 * @param cause pgBackRest's own message, and the parts of the server's response that contain no
 *     secrets
 */
record StorageDiagnosis(String advice, String cause) {

    /**
     * A pattern for a line of pgBackRest's output, and the advice for it. The pattern's first group
     * is inserted into the advice.
     */
    private record Sign(Pattern line, String advice) {

        static Sign of(String line, String advice) {
            return new Sign(Pattern.compile(line), advice);
        }

        Optional<StorageDiagnosis> in(String output) {
            Matcher found = line.matcher(output);
            return found.find()
                    ? Optional.of(
                            new StorageDiagnosis(
                                    advice.formatted(found.group(1)), found.group().strip()))
                    : Optional.empty();
        }
    }

    private static final List<Sign> SYMPTOMS =
            List.of(
                    Sign.of(
                            "unable to verify certificate presented by '([^']+)'.*",
                            "this host does not trust the certificate of %s; set its CA in"
                                    + " pgbackrest.conf (repo-storage-ca-file), or renew the certificate if it has"
                                    + " expired"),
                    Sign.of(
                            "unable to find hostname '([^']+)' in certificate.*",
                            "the certificate of %1$s is for another host name; correct repo-s3-endpoint in"
                                    + " pgbackrest.conf, or issue a certificate for %1$s"),
                    Sign.of(
                            "unable to get address for '([^']+)'.*",
                            "cannot resolve the host name %s; correct it in pgbackrest.conf, or"
                                    + " check DNS"),
                    Sign.of(
                            "(?:unable to connect|timeout connecting|timeout after \\d+ms waiting for \\w+)"
                                    + " (?:to|from) '([^']+)'.*",
                            "%s is unreachable; check that it is running, and check the network between it"
                                    + " and this host"),
                    Sign.of(
                            "\\[ServiceError] (\\[5\\d\\d] .*)",
                            "the repository's server returned %s; check its free space and"
                                    + " its log"),
                    Sign.of(
                            "WAL segment (\\S+) was not archived before the \\d+ms timeout",
                            "the primary's WAL is not reaching the repository (%s is missing);"
                                    + " see the primary's server log, and check whether the repository"
                                    + " is full and whether the primary's pgbackrest.conf has a valid access key"),
                    Sign.of(
                            "(?s)unable to load info file '([^']+)'(?=.*(?:CryptoError|outside of section|missing '=' in key/value|ini section should end))",
                            "the encryption key is wrong or missing, or the repository is not encrypted; use the key with which %s was created"),
                    Sign.of(
                            "unable to find a valid (repository)(?!:)",
                            "the %s cannot be read; check whether it is reachable, and whether"
                                    + " pgbackrest.conf has a valid access key"));

    private static final Pattern REFUSED =
            Pattern.compile("HTTP request failed with (\\d{3})(?: \\(([^)\\v]*)\\))?");

    private static final Pattern HOST = Pattern.compile("(?m)^\\s*host: (\\S+)$");
    private static final Pattern DATE = Pattern.compile("(?m)^\\s*date: (\\S.*GMT)$");
    private static final Pattern CODE = Pattern.compile("<Code>(\\w+)</Code>");
    private static final Pattern MESSAGE = Pattern.compile("<Message>([^<]*)</Message>");

    /**
     * The clock difference that is treated as the cause of a rejection. S3 rejects clients whose
     * clock is off by 15 minutes.
     */
    private static final Duration SKEW = Duration.ofMinutes(14);

    private static final String KEY =
            "; set a valid key in pgbackrest.conf (repo-s3-key, repo-s3-key-secret), on this host and on the"
                    + " nodes";

    private static final String CLOCK =
            "reports that the clock of this host is wrong; correct the time on this host and on the nodes";

    private static final String FULL =
            "has no space left for the repository; raise the bucket's quota, or keep fewer backups";

    /**
     * Recognizes a storage problem in a pgBackRest error.
     *
     * @param output the complete error text, with all its lines
     * @param now the local time, to compare with the server's clock
     */
    static Optional<StorageDiagnosis> recognize(String output, Instant now) {
        Matcher refused = REFUSED.matcher(output);
        if (!refused.find()) {
            return SYMPTOMS.stream().flatMap(sign -> sign.in(output).stream()).findFirst();
        }
        String answer = output.substring(refused.start());
        String code = first(CODE, answer).orElse("");
        String advice =
                first(HOST, answer).orElse("the repository's server")
                        + " "
                        + advice(code, refused.group(1), skewed(answer, now));
        return Optional.of(
                new StorageDiagnosis(
                        advice,
                        refused.group()
                                + (code.isEmpty() ? "" : " " + code)
                                + first(MESSAGE, answer)
                                        .map(message -> ": " + plain(message))
                                        .orElse("")));
    }

    /**
     * Returns the advice for an S3 error code. A response to HEAD has no error code, and the HTTP
     * status alone gives less specific advice.
     */
    private static String advice(String code, String status, boolean skewed) {
        return switch (code) {
            case "InvalidAccessKeyId" ->
                    "does not recognize the access key, which was revoked or is for another server"
                            + KEY;
            case "SignatureDoesNotMatch" ->
                    "reports that the secret does not match the access key" + KEY;
            case "ExpiredToken", "InvalidToken", "TokenRefreshRequired" ->
                    "reports that the access key has expired" + KEY;
            case "RequestTimeTooSkewed" -> CLOCK;
            case "NoSuchBucket" ->
                    "has no such bucket; create it, or correct repo-s3-bucket in pgbackrest.conf";
            case "AccessDenied" ->
                    "denies access to the bucket; grant the access key read, write, list and delete permissions,"
                            + " or correct repo-s3-bucket in pgbackrest.conf";
            case "QuotaExceeded", "XMinioAdminBucketQuotaExceeded", "XMinioStorageFull" -> FULL;
            default ->
                    switch (status) {
                        case "400", "401", "403" ->
                                skewed
                                        ? CLOCK
                                        : "rejects the access key, which has expired, was revoked, is wrong, or"
                                                + " has no access to the bucket"
                                                + KEY;
                        case "507" -> FULL;
                        default -> "rejected pgBackRest's request; check the server's log";
                    };
        };
    }

    private static boolean skewed(String answer, Instant now) {
        try {
            return first(DATE, answer)
                    .map(date -> ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME))
                    .map(date -> Duration.between(date.toInstant(), now).abs())
                    .filter(apart -> apart.compareTo(SKEW) > 0)
                    .isPresent();
        } catch (DateTimeException e) {
            return false;
        }
    }

    private static Optional<String> first(Pattern pattern, String text) {
        Matcher found = pattern.matcher(text);
        return found.find() ? Optional.of(found.group(1)) : Optional.empty();
    }

    private static String plain(String message) {
        return message.replace("&#39;", "'").replace("&quot;", "\"").replace("&amp;", "&").strip();
    }
}
