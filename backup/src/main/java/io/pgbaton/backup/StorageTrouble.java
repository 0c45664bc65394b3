package io.pgbaton.backup;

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
record StorageTrouble(String advice, String cause) {

    /**
     * A pattern for a line of pgBackRest's output, and the advice for it. The pattern's first group
     * is inserted into the advice.
     */
    private record Sign(Pattern line, String advice) {

        static Sign of(String line, String advice) {
            return new Sign(Pattern.compile(line), advice);
        }

        Optional<StorageTrouble> in(String said) {
            Matcher found = line.matcher(said);
            return found.find()
                    ? Optional.of(
                            new StorageTrouble(
                                    advice.formatted(found.group(1)), found.group().strip()))
                    : Optional.empty();
        }
    }

    private static final List<Sign> SIGNS =
            List.of(
                    Sign.of(
                            "unable to verify certificate presented by '([^']+)'.*",
                            "this host does not trust the certificate of %s; name its authority in"
                                    + " pgbackrest.conf (repo-storage-ca-file), or renew it if it has"
                                    + " expired"),
                    Sign.of(
                            "unable to find hostname '([^']+)' in certificate.*",
                            "the certificate of %1$s is for another name; correct repo-s3-endpoint in"
                                    + " pgbackrest.conf, or have a certificate made for %1$s"),
                    Sign.of(
                            "unable to get address for '([^']+)'.*",
                            "the name %s is not known to this host; correct it in pgbackrest.conf, or"
                                    + " look at the name service"),
                    Sign.of(
                            "(?:unable to connect|timeout connecting|timeout after \\d+ms waiting for \\w+)"
                                    + " (?:to|from) '([^']+)'.*",
                            "%s does not answer; look whether it runs, and at the network between it"
                                    + " and this host"),
                    Sign.of(
                            "\\[ServiceError] (\\[5\\d\\d] .*)",
                            "the repository's server fails with %s; look whether it has room, and at"
                                    + " its log"),
                    Sign.of(
                            "WAL segment (\\S+) was not archived before the \\d+ms timeout",
                            "WAL of the primary does not arrive in the repository (%s is missing), and"
                                    + " PostgreSQL's log there says why; look whether the repository"
                                    + " is full, and whether pgbackrest.conf there has a valid key"),
                    Sign.of(
                            "unable to find a valid (repository)(?!:)",
                            "the %s cannot be read; look whether it can be reached, and whether"
                                    + " pgbackrest.conf has a valid key"));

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
            "; put a valid one into pgbackrest.conf (repo-s3-key, repo-s3-key-secret), here and on the"
                    + " nodes";

    private static final String CLOCK =
            "finds that the clock of this host is wrong; set it, here and on the nodes";

    private static final String FULL =
            "has no room left for the repository; raise the bucket's quota, or keep fewer backups";

    /**
     * Recognizes a storage problem in a pgBackRest error.
     *
     * @param said the complete error text, with all its lines
     * @param now the local time, to compare with the server's clock
     */
    static Optional<StorageTrouble> in(String said, Instant now) {
        Matcher refused = REFUSED.matcher(said);
        if (!refused.find()) {
            return SIGNS.stream().flatMap(sign -> sign.in(said).stream()).findFirst();
        }
        String answer = said.substring(refused.start());
        String code = first(CODE, answer).orElse("");
        String advice =
                first(HOST, answer).orElse("the repository's server")
                        + " "
                        + advice(code, refused.group(1), skewed(answer, now));
        return Optional.of(
                new StorageTrouble(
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
                    "does not know the key, which was revoked or is for another server" + KEY;
            case "SignatureDoesNotMatch" ->
                    "finds that the secret does not belong to the key" + KEY;
            case "ExpiredToken", "InvalidToken", "TokenRefreshRequired" ->
                    "finds that the key has expired" + KEY;
            case "RequestTimeTooSkewed" -> CLOCK;
            case "NoSuchBucket" ->
                    "has no such bucket; make it, or correct repo-s3-bucket in pgbackrest.conf";
            case "AccessDenied" ->
                    "does not let the key into the bucket; let it read, write, list and delete there,"
                            + " or correct repo-s3-bucket in pgbackrest.conf";
            case "QuotaExceeded", "XMinioAdminBucketQuotaExceeded", "XMinioStorageFull" -> FULL;
            default ->
                    switch (status) {
                        case "400", "401", "403" ->
                                skewed
                                        ? CLOCK
                                        : "refuses the key, which has expired, was revoked, is wrong, or"
                                                + " may not use the bucket"
                                                + KEY;
                        case "507" -> FULL;
                        default -> "refuses what pgBackRest asks for; look at its log";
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
