package io.pgbaton.lab.server;

import io.pgbaton.cluster.access.ScramSecret;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.Machine;
import io.pgbaton.lab.host.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;

/** The random passwords of one run, in files that only their owner can read. */
public record Secrets(RunFolder run) {
    private static final SecureRandom RANDOM = new SecureRandom();

    /** The roles that have a password. */
    public enum Role {
        CONTROL("pgbaton"),
        MONITOR("pgbaton_monitor"),
        REPLICATION("pgbaton_repl"),
        APP("app");

        private final String user;

        Role(String user) {
            this.user = user;
        }

        /** Returns the name of the PostgreSQL role. */
        public String user() {
            return user;
        }
    }

    /** Generates new passwords. */
    public static Secrets create(RunFolder run) {
        Secrets secrets = new Secrets(run);
        for (Role role : Role.values()) {
            writePrivately(secrets.file(role), random() + "\n", false);
        }
        writePrivately(secrets.patroniFile(), random() + "\n", false);
        writePrivately(secrets.kafkaFile(), random() + "\n", false);
        writePrivately(secrets.tokenFile(), random() + "\n", false);
        writePrivately(secrets.s3File(), random() + "\n", false);
        writePrivately(
                secrets.passFile(),
                "*:*:*:%s:%s\n"
                        .formatted(Role.REPLICATION.user(), secrets.password(Role.REPLICATION)),
                true);
        return secrets;
    }

    public Path file(Role role) {
        return run.secrets().resolve(role.user());
    }

    /** Returns the .pgpass file that the database hosts use for replication. */
    public Path passFile() {
        return run.secrets().resolve("pgpass");
    }

    /** Returns the password file for Patroni's REST API, whose user is {@code patroni}. */
    public Path patroniFile() {
        return run.secrets().resolve("patroni");
    }

    /** Returns the password file for Kafka clients, used if the lab has TLS. */
    Path kafkaFile() {
        return run.secrets().resolve("kafka");
    }

    /** Returns the token file for pgbaton's services, used if the lab has TLS. */
    public Path tokenFile() {
        return run.secrets().resolve("token");
    }

    /** Returns the file with the secret of the S3 access key. */
    Path s3File() {
        return run.secrets().resolve("s3");
    }

    public String password(Role role) {
        return read(file(role));
    }

    static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new LabFailure(
                    "cannot read " + file, "The run directory may have been deleted.", e);
        }
    }

    static String random() {
        byte[] bytes = new byte[16];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /**
     * Returns a role's SCRAM secret, which is identical for all servers. PgBouncer can then log in
     * to PostgreSQL with the keys from a client's login, and neither has to derive a key from a
     * password while clients wait.
     */
    ScramSecret scram(Role role) {
        // A standby derives its key at every connect, including during a failover while clients
        // wait. Iterations only slow down password guessing, which is hopeless against 128 random
        // bits (docs/install/servers.md).
        int iterations = role == Role.REPLICATION ? 1 : ScramSecret.DEFAULT_ITERATIONS;
        return ScramSecret.of(password(role), run.name() + role.user(), iterations);
    }

    /** Writes a file with mode 0600, owned by root or the postgres user. */
    static void writePrivately(Path file, String text, boolean forPostgres) {
        try {
            Files.deleteIfExists(file);
            Files.createFile(
                    file,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------")));
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new LabFailure("cannot write " + file, "Is the disk full?", e);
        }
        if (forPostgres) {
            Machine.giveToPostgres(file);
        }
    }
}
