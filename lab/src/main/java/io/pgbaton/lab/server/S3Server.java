package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.Launch;
import io.pgbaton.lab.host.RunFolder;
import java.io.File;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A SeaweedFS S3 server with a bucket for the pgBackRest repository. It requires TLS, and an access
 * key that can be revoked while the nodes archive.
 */
public record S3Server(ArchiveRepository repository, RunFolder run) implements Server {

    /** The server's address, for which {@link ArchiveRepository} has a certificate. */
    static final String ADDRESS = "127.0.0.32";

    private static final String PROGRAM = "weed";
    private static final String BUCKET = "backups";
    private static final String KEY = "pgbaton";

    private static final int S3 = 443;
    private static final int MASTER = 9333;
    private static final int FILER = 8888;
    private static final int VOLUMES = 8080;

    /** A bucket quota in MB that no test reaches. */
    private static final int LARGE_QUOTA_MB = 100_000;

    /**
     * pgBackRest's settings for this server, with short timeouts so that failures are not retried
     * for minutes.
     */
    private static final String SETTINGS =
            """
            repo1-type=s3
            repo1-path=/orders
            repo1-s3-endpoint=%s
            repo1-s3-uri-style=path
            repo1-s3-region=lab
            repo1-s3-bucket=%s
            repo1-s3-key=%s
            repo1-s3-key-secret=%s
            repo1-storage-ca-file=%s
            repo1-bundle=y
            io-timeout=4
            job-retry=0
            archive-timeout=15
            """;

    /**
     * An administrator identity with an unused random secret. Without any identity, the server
     * would allow anonymous access.
     */
    private static final String OWNER =
            """
            { "identities": [ { "name": "owner", "actions": ["Admin"],
                "credentials": [ { "accessKey": "owner", "secretKey": "%s" } ] } ] }
            """;

    /** Matches an entry in the server's listing of unfinished uploads. */
    private static final Pattern UPLOAD = Pattern.compile("/\\.uploads/\\w");

    /** Returns whether SeaweedFS is installed on this machine. */
    public static boolean installed() {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, PROGRAM)));
    }

    @Override
    public String name() {
        return "s3";
    }

    @Override
    public String host() {
        return name();
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return Stream.of(S3, MASTER, FILER, VOLUMES)
                .map(port -> new InetSocketAddress(ADDRESS, port))
                .toList();
    }

    @Override
    public void prepare() {
        run.make(run.of(name()));
        Secrets.writePrivately(owner(), OWNER.formatted(Secrets.random()), false);
    }

    @Override
    public Launch launch() {
        return Launch.asRoot(
                        List.of(
                                PROGRAM,
                                "server",
                                "-dir=" + run.of(name()),
                                "-ip=" + ADDRESS,
                                "-ip.bind=" + ADDRESS,
                                "-master.port=" + MASTER,
                                "-master.telemetry=false",
                                "-master.volumeSizeLimitMB=64",
                                "-volume.port=" + VOLUMES,
                                "-volume.max=0",
                                "-filer",
                                "-filer.port=" + FILER,
                                "-s3",
                                "-s3.port=" + S3,
                                "-s3.port.iceberg=0",
                                "-s3.cert.file=" + repository.certificate(),
                                "-s3.key.file=" + repository.key(),
                                "-s3.config=" + owner()))
                .withOwnTmp();
    }

    @Override
    public boolean ready() {
        return addresses().stream().allMatch(Endpoints::open);
    }

    /** Creates the bucket and its access key. */
    public void makeBucket() {
        runShell("s3.bucket.create -name=" + BUCKET);
        grantKey();
    }

    /** Makes the access key valid. */
    public void grantKey() {
        runShell(
                "s3.configure -apply -user=%1$s -access_key=%1$s -secret_key=%2$s -buckets=%3$s -actions=Read,Write,List,Tagging"
                        .formatted(KEY, secret(), BUCKET));
    }

    /** Revokes the access key, so that the server no longer recognizes it. */
    public void revokeKey() {
        runShell("s3.configure -apply -user=%1$s -access_key=%1$s -delete".formatted(KEY));
    }

    /** Lowers the bucket's quota below its current size, so that all writes fail. */
    public void fill() {
        limit(1);
    }

    /** Raises the bucket's quota again, so that writes succeed. */
    public void free() {
        limit(LARGE_QUOTA_MB);
    }

    /** Returns whether a large file is being uploaded to the bucket. */
    public boolean uploading() {
        return Endpoints.get(
                        new InetSocketAddress(ADDRESS, FILER),
                        "/buckets/%s/.uploads/".formatted(BUCKET))
                .filter(list -> UPLOAD.matcher(list).find())
                .isPresent();
    }

    private void limit(int megabytes) {
        runShell(
                "s3.bucket.quota -name=%s -op=set -sizeMB=%d".formatted(BUCKET, megabytes),
                "s3.bucket.quota.enforce -apply");
    }

    /** Returns the repository settings for pgbackrest.conf. */
    String settings() {
        return SETTINGS.formatted(ADDRESS, BUCKET, KEY, secret(), repository.authority());
    }

    private String secret() {
        return Secrets.read(new Secrets(run).s3File());
    }

    private Path owner() {
        return run.secrets().resolve("s3.json");
    }

    /**
     * Runs commands in the SeaweedFS shell, and checks the output for errors, because the shell
     * always exits with 0.
     */
    private void runShell(String... commands) {
        String output =
                Commands.runAsPostgres(
                        String.join("\n", commands) + "\n",
                        List.of(
                                PROGRAM,
                                "shell",
                                "-master=" + ADDRESS + ":" + MASTER,
                                "-filer=" + ADDRESS + ":" + FILER));
        if (output.contains("error: ")) {
            throw new LabFailure(
                    "the S3 server reported an error: "
                            + output.replaceFirst("(?s).*error: ", "").strip(),
                    "Its log: " + RunFolder.seenFromOutside(run.log(name())));
        }
    }
}
