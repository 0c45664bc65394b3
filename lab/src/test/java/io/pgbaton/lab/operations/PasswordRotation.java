package io.pgbaton.lab.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.access.ScramSecret;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Performs the steps of docs/operate/passwords.md in a lab with PgBouncer and pgpool-II. The SQL is
 * taken from that page. An instance is used for one rotation.
 */
final class PasswordRotation {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final List<Role> ROLES = List.of(Role.CONTROL, Role.MONITOR, Role.REPLICATION);
    private static final List<String> SQL =
            Pattern.compile("(?s)```sql\n(.*?)```")
                    .matcher(read(Path.of("../docs/operate/passwords.md")))
                    .results()
                    .map(block -> block.group(1))
                    .toList();

    private final Lab lab;
    private final Secrets secrets;
    private final String suffix = UUID.randomUUID().toString();

    PasswordRotation(Lab lab) {
        this.lab = lab;
        this.secrets = new Secrets(lab.run());
    }

    /** Returns the steps in order. Step 4 is split into its SQL and its changes to files. */
    List<Runnable> steps() {
        return List.of(
                this::createTemporaryRoles,
                () -> {
                    addTemporaryPasswords();
                    lab.nodes().forEach(this::admitTemporaryRoles);
                    addTemporaryPoolUsers();
                },
                this::switchToTemporaryRoles,
                () -> primary().asSuperuser(SQL.get(2)),
                this::replaceOldPasswords,
                this::switchBack,
                this::removeTemporaryRoles);
    }

    String newPassword(Role role) {
        return role.user() + "-" + suffix;
    }

    void createTemporaryRoles() {
        String sql = SQL.getFirst();
        for (Role role : ROLES) {
            sql =
                    sql.replace(
                            "\\password " + temporary(role) + "\n",
                            "alter role %s password '%s';\n"
                                    .formatted(temporary(role), scram(role)));
        }
        primary().asSuperuser(sql);
    }

    void addTemporaryPasswords() {
        for (Role role : List.of(Role.CONTROL, Role.MONITOR)) {
            Commands.run("cp", "-p", secrets.file(role).toString(), newFile(role).toString());
            edit(newFile(role), _ -> newPassword(role) + "\n");
        }
        edit(secrets.passFile(), text -> text + passLine(temporary(Role.REPLICATION)));
    }

    void admitTemporaryRoles(PostgresServer node) {
        edit(hba(node), text -> text.replaceAll("\\bpgbaton(_monitor|_repl)?\\b", "$0,$0_tmp"));
        node.asSuperuser("select pg_reload_conf()");
    }

    void addTemporaryPoolUsers() {
        edit(pgbouncer("users"), text -> text + pgbouncerUsers("_tmp"));
        edit(
                pgbouncer("pgbouncer.ini"),
                text -> text.replace("admin_users = pgbaton", "admin_users = pgbaton,pgbaton_tmp"));
        edit(pgpool("pool_passwd"), text -> text + pgpoolUser("_tmp"));
        edit(pgpool("pcp.conf"), text -> text + pcpUser("_tmp"));
        edit(
                pgpool("pgpool.conf"),
                text -> text.replace("'pgbaton_monitor'", "'pgbaton_monitor_tmp'"));
        for (String key : List.of("health_check_password", "sr_check_password")) {
            String line = "%s = 'TEXT%s'\n".formatted(key, newPassword(Role.MONITOR));
            edit(pgpool("pgpool.conf"), text -> without(text, key) + line);
        }
        reloadPools();
    }

    void applyTemporaryRoles() {
        LabAdoption.reapply(
                lab,
                yaml ->
                        yaml.replaceAll("user: (\\w+)", "user: $1_tmp")
                                .replaceAll("passwordFile: ([^ ,]+)", "passwordFile: $1.new"));
    }

    private void switchToTemporaryRoles() {
        applyTemporaryRoles();
        awaitNoSession("usename not like '%\\_tmp'");
    }

    private void replaceOldPasswords() {
        ROLES.forEach(role -> edit(secrets.file(role), _ -> newPassword(role) + "\n"));
        edit(
                secrets.passFile(),
                _ -> passLine(Role.REPLICATION.user()) + passLine(temporary(Role.REPLICATION)));
        edit(
                pgbouncer("users"),
                text -> without(text, "\"pgbaton(_monitor)?\"") + pgbouncerUsers(""));
        edit(pgpool("pool_passwd"), text -> without(text, "pgbaton_monitor:") + pgpoolUser(""));
        edit(pgpool("pcp.conf"), text -> without(text, "pgbaton:") + pcpUser(""));
        edit(pgpool("pgpool.conf"), text -> text.replace("_tmp'", "'"));
        reloadPools();
    }

    private void switchBack() {
        await().atMost(TIMEOUT).until(this::applyUnlessPgpoolRejects);
        awaitNoSession("usename like '%\\_tmp'");
    }

    /**
     * Applies the original file. Reloads the pools instead if pgpool-II still has the old password.
     */
    private boolean applyUnlessPgpoolRejects() {
        String error = errorOf(() -> LabAdoption.reapply(lab, yaml -> yaml));
        if (!error.isEmpty()) {
            assertThat(error).contains("through pool pgpool: the new value fails");
            reloadPools();
        }
        return error.isEmpty();
    }

    private void removeTemporaryRoles() {
        primary().asSuperuser(SQL.get(3));
        for (PostgresServer node : lab.nodes()) {
            edit(hba(node), text -> text.replaceAll(",\\w+_tmp", ""));
            node.asSuperuser("select pg_reload_conf()");
        }
        edit(pgbouncer("pgbouncer.ini"), text -> text.replace(",pgbaton_tmp", ""));
        List.of(secrets.passFile(), pgbouncer("users"), pgpool("pool_passwd"), pgpool("pcp.conf"))
                .forEach(file -> edit(file, text -> without(text, ".*_tmp")));
        Commands.run("rm", newFile(Role.CONTROL).toString(), newFile(Role.MONITOR).toString());
        reloadPools();
    }

    /** Waits until the page's query returns no role that meets the condition. */
    private void awaitNoSession(String condition) {
        String check =
                """
                do $$ declare unwanted text := (select string_agg(roles::text, ',') from (%s) roles where %s);
                begin if unwanted is not null then raise 'still connected: %%', unwanted; end if; end $$
                """
                        .formatted(SQL.get(1).replace(";", ""), condition);
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(errorOf(() -> primary().asSuperuser(check))).isEmpty());
    }

    /** Returns the output of a command that fails, or an empty string if it succeeds. */
    static String errorOf(Runnable command) {
        try {
            command.run();
            return "";
        } catch (LabFailure e) {
            return e.getMessage() + "\n" + e.advice();
        }
    }

    private void reloadPools() {
        lab.signal(lab.pgbouncer().name(), "HUP");
        lab.signal(lab.pgpool().name(), "HUP");
    }

    private String pgbouncerUsers(String ending) {
        return "\"pgbaton%s\" \"%s\"\n\"pgbaton_monitor%s\" \"%s\"\n"
                .formatted(ending, newPassword(Role.CONTROL), ending, scram(Role.MONITOR));
    }

    private String pgpoolUser(String ending) {
        return "pgbaton_monitor%s:TEXT%s\n".formatted(ending, newPassword(Role.MONITOR));
    }

    private String pcpUser(String ending) {
        try {
            byte[] password = newPassword(Role.CONTROL).getBytes(StandardCharsets.UTF_8);
            byte[] hash = MessageDigest.getInstance("MD5").digest(password);
            return "pgbaton%s:%s\n".formatted(ending, HexFormat.of().formatHex(hash));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private String passLine(String user) {
        return "*:*:*:%s:%s\n".formatted(user, newPassword(Role.REPLICATION));
    }

    private String scram(Role role) {
        return ScramSecret.of(newPassword(role), suffix, ScramSecret.DEFAULT_ITERATIONS).text();
    }

    private static String temporary(Role role) {
        return role.user() + "_tmp";
    }

    private PostgresServer primary() {
        return lab.primary().orElseThrow();
    }

    private Path newFile(Role role) {
        return Path.of(secrets.file(role) + ".new");
    }

    private Path hba(PostgresServer node) {
        return lab.run().of(node.name()).resolve("data/pg_hba.conf");
    }

    private Path pgbouncer(String file) {
        return lab.run().of(lab.pgbouncer().name()).resolve(file);
    }

    private Path pgpool(String file) {
        return lab.run().of(lab.pgpool().name()).resolve(file);
    }

    private static String without(String text, String lineStart) {
        return text.replaceAll("(?m)^" + lineStart + ".*\n", "");
    }

    /** Changes a file in place, so that it keeps its owner and mode. */
    private static void edit(Path file, UnaryOperator<String> change) {
        try {
            Files.writeString(file, change.apply(read(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
