package io.pgbaton.lab.kubernetes;

import io.pgbaton.lab.host.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;

/** An S3 bucket on a server inside the test cluster. */
final class TestBucket {

    static final String KEY = UUID.randomUUID().toString();

    private static final ResourceCluster STORAGE = ResourceCluster.of("storage", "s3");
    private static final Path DIRECTORY = Path.of("target/s3").toAbsolutePath();

    private TestBucket() {}

    static void start() throws IOException {
        Files.createDirectories(DIRECTORY);
        Files.copy(
                Path.of("/usr/bin/weed"),
                DIRECTORY.resolve("weed"),
                StandardCopyOption.REPLACE_EXISTING);
        Commands.run(
                "openssl",
                "req",
                "-x509",
                "-newkey=rsa:2048",
                "-nodes",
                "-subj=/CN=s3",
                "-addext=subjectAltName=DNS:s3.storage.svc",
                "-keyout=" + DIRECTORY.resolve("tls.key"),
                "-out=" + DIRECTORY.resolve("tls.crt"));
        Kubectl kubectl = STORAGE.kubectl();
        kubectl.run("create", "namespace", kubectl.namespace());
        kubectl.run("wait", "--for=create", "serviceaccount/default", Kubectl.TIMEOUT);
        STORAGE.apply(
                Files.readString(Path.of("kubernetes/s3.yaml"))
                        .replace("${directory}", DIRECTORY.toString())
                        .replace("${image}", System.getenv("PGBATON_TEST_IMAGE"))
                        .replace("${key}", KEY));
        kubectl.run("wait", "--for=condition=Ready", "pod/s3", Kubectl.TIMEOUT);
        kubectl.run(
                "exec",
                "s3",
                "--",
                "sh",
                "-c",
                "echo s3.bucket.create -name=backups | /s3/weed shell -master=127.0.0.1:9333");
    }

    /** Creates or updates the Secret s3 in a cluster's namespace. */
    static void describeTo(ResourceCluster cluster, String key) {
        cluster.apply(
                cluster.kubectl()
                        .run(
                                "create",
                                "secret",
                                "generic",
                                "s3",
                                "--dry-run=client",
                                "--output=yaml",
                                "--from-literal=endpoint=https://s3.storage.svc:9000",
                                "--from-literal=bucket=backups",
                                "--from-literal=access-key-id=pgbaton",
                                "--from-literal=secret-access-key=" + key,
                                "--from-file=ca.crt=" + DIRECTORY.resolve("tls.crt")));
    }
}
