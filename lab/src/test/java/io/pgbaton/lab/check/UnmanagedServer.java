package io.pgbaton.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.connect.node.Sql;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.RunFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One PostgreSQL server created by {@link UnmanagedServers}, with its simulated host. The host
 * terminates when this JVM exits, if not before.
 */
final class UnmanagedServer {

    static final String NETWORK = "10.77.0.";

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final int number;
    private final int major;
    private final Path home;
    private final Path log;
    private final Process host;

    UnmanagedServer(int number, int major, RunFolder run, String bridge) {
        this.number = number;
        this.major = major;
        this.home = run.make(run.of(name()));
        this.log = run.log(name());
        try {
            Files.writeString(log, "");
            Commands.run("chown", "postgres:postgres", home.toString(), log.toString());
            this.host =
                    new ProcessBuilder(
                                    "unshare",
                                    "--net",
                                    "--pid",
                                    "--fork",
                                    "--kill-child",
                                    "tini",
                                    "--",
                                    "sh",
                                    "-c",
                                    "echo; exec cat")
                            .start();
            assertThat(host.getInputStream().read()).as("the host's first word").isNotNegative();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String link = "s" + host.pid();
        Commands.run(
                "ip",
                "link",
                "add",
                link,
                "master",
                bridge,
                "up",
                "type",
                "veth",
                "peer",
                "name",
                "eth0",
                "netns",
                String.valueOf(host.pid()));
        Commands.run(
                "nsenter",
                namespace("net", "net"),
                "sh",
                "-c",
                "ip link set lo up; ip link set eth0 up; ip address add %s/24 dev eth0"
                        .formatted(address()));
    }

    static Path programs(int major) {
        return Path.of("/usr/lib/postgresql", String.valueOf(major), "bin");
    }

    String name() {
        return "db" + number;
    }

    String address() {
        return NETWORK + number;
    }

    String data() {
        return file("data").toString();
    }

    Path file(String name) {
        return home.resolve(name);
    }

    Path log() {
        return log;
    }

    /** Runs a PostgreSQL program on this host as the user postgres, and returns its output. */
    String run(String program, String... arguments) {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "nsenter",
                                namespace("net", "net"),
                                namespace("pid", "pid_for_children"),
                                "--wd=" + home,
                                "setpriv",
                                "--reuid=postgres",
                                "--regid=postgres",
                                "--init-groups",
                                "env",
                                "HOME=" + home,
                                programs(major).resolve(program).toString()));
        command.addAll(List.of(arguments));
        return Commands.run(command.toArray(String[]::new)).strip();
    }

    /** Returns a command prefix that runs a program as root in this host's network namespace. */
    List<String> inNetwork() {
        return List.of("nsenter", namespace("net", "net"));
    }

    /** Makes new connections to another host come from a second address, as with NAT. */
    void connectFrom(String source, UnmanagedServer target) {
        Commands.run(
                "nsenter",
                namespace("net", "net"),
                "sh",
                "-c",
                "ip address add %1$s/24 dev eth0 && ip route add %2$s dev eth0 src %1$s"
                        .formatted(source, target.address()));
    }

    private String namespace(String kind, String file) {
        return "--%s=/proc/%d/ns/%s".formatted(kind, host.pid(), file);
    }

    void start() {
        run("pg_ctl", "start", "-D", data(), "-l", log.toString());
    }

    /** Runs each statement as the superuser in its own transaction, and returns the output. */
    String sql(String... statements) {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "-XAtq",
                                "-v",
                                "ON_ERROR_STOP=1",
                                "-h",
                                data(),
                                "-p",
                                port(),
                                "-d",
                                "postgres"));
        Stream.of(statements).forEach(statement -> command.addAll(List.of("-c", statement)));
        return run("psql", command.toArray(String[]::new));
    }

    private String port() {
        try {
            return Files.readAllLines(file("data/postmaster.pid")).get(3);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Changes a setting, and waits until new sessions see the new value. */
    void set(String setting, String value) {
        sql(
                "alter system set %s = %s".formatted(setting, Sql.literal(value)),
                "select pg_reload_conf()");
        await("current_setting('%s') = %s".formatted(setting, Sql.literal(value)));
    }

    void await(String condition) {
        Await.until(
                name() + " to say that " + condition,
                TIMEOUT,
                () -> sql("select " + condition).equals("t"));
    }

    /** Appends lines to a file in the server's data directory. */
    void append(String name, String... lines) {
        try {
            Files.write(file("data").resolve(name), List.of(lines), StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills all processes on this host, and waits until the host has terminated. */
    void kill() {
        host.children().forEach(ProcessHandle::destroyForcibly);
        host.onExit().join();
    }
}
