package io.pgbaton.lab.kubernetes;

import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Kubernetes' API server, scheduler and workload controllers on the loopback interface. There are
 * no kubelets, so no container runs.
 */
final class ApiServer implements AutoCloseable {

    static final Path PROGRAMS = Path.of("/usr/lib/kubernetes/bin");

    /** Has the data and the logs of all processes. */
    static final Path DIRECTORY = Path.of("target/api-server").toAbsolutePath();

    private static final int LOG_LINES = 30;

    /** Matches the first line of a Go program's crash report. */
    private static final Pattern CRASH =
            Pattern.compile("^(panic|fatal error|SIG[A-Z]+):|\"level\":\"(panic|fatal)\"");

    /** The latest process of each name, in the order in which they were started. */
    private final SequencedMap<String, Process> processes = new LinkedHashMap<>();

    /** Starts the API server, and returns when it is ready. */
    void start() {
        Commands.run("rm", "-rf", DIRECTORY.toString());
        String token = UUID.randomUUID().toString();
        Path tokens = write("tokens.csv", token + ",admin,admin,system:masters\n");
        Path key = DIRECTORY.resolve("accounts.key");
        Commands.run("openssl", "genrsa", "-out", key.toString(), "2048");
        kubeconfig("admin", token);
        run(
                "kubernetes-etcd",
                Map.of(),
                "etcd",
                "--data-dir=kubernetes-etcd",
                "--listen-client-urls=http://127.0.0.1:12379",
                "--advertise-client-urls=http://127.0.0.1:12379",
                "--listen-peer-urls=http://127.0.0.1:12380",
                "--unsafe-no-fsync");
        runKubernetes(
                "kube-apiserver",
                "--etcd-servers=http://127.0.0.1:12379",
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--service-cluster-ip-range=10.96.0.0/16",
                "--cert-dir=certificates",
                "--token-auth-file=" + tokens,
                "--authorization-mode=RBAC",
                "--service-account-issuer=https://kubernetes.default.svc",
                "--service-account-key-file=" + key,
                "--service-account-signing-key-file=" + key,
                // These add a taint and finalizers whose controllers do not run.
                "--disable-admission-plugins=TaintNodesByCondition,StorageObjectInUseProtection");
        Kubectl.await(
                "the API server",
                () -> kubectl("default").run("get", "--raw", "/readyz").equals("ok"));
    }

    /**
     * Starts the scheduler and the controllers. The garbage collector notices a later CRD only
     * after half a minute.
     */
    void startControllers() {
        String kubeconfig = "--kubeconfig=" + kubectl("default").kubeconfig();
        runKubernetes("kube-scheduler", kubeconfig, "--leader-elect=false", "--secure-port=0");
        runKubernetes(
                "kube-controller-manager",
                kubeconfig,
                "--leader-elect=false",
                "--secure-port=0",
                "--flex-volume-plugin-dir=volume-plugins",
                "--controllers=deployment,replicaset,statefulset,disruption,garbagecollector,serviceaccount,persistentvolume-binder");
    }

    /** Returns kubectl for an administrator. */
    Kubectl kubectl(String namespace) {
        return new Kubectl(
                PROGRAMS.resolve("kubectl").toString(),
                DIRECTORY.resolve("admin.kubeconfig").toString(),
                namespace);
    }

    /** Writes a kubeconfig with this token. */
    Path kubeconfig(String user, String token) {
        return write(
                user + ".kubeconfig",
                """
                apiVersion: v1
                kind: Config
                current-context: test
                contexts: [{ name: test, context: { cluster: test, user: test } }]
                clusters: [{ name: test, cluster: { server: "https://127.0.0.1:6443", insecure-skip-tls-verify: true } }]
                users: [{ name: test, user: { token: "%s" } }]
                """
                        .formatted(token));
    }

    /** Writes a file that only its owner can read. */
    Path write(String name, String content) {
        try {
            Path file = Files.createTempFile(Files.createDirectories(DIRECTORY), name, "");
            return Files.move(
                    Files.writeString(file, content),
                    DIRECTORY.resolve(name),
                    StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts a process that ends with the API server. */
    void run(String name, Map<String, String> environment, String... command) {
        ProcessBuilder builder =
                new ProcessBuilder(List.of(command))
                        .directory(DIRECTORY.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log(name).toFile()));
        builder.environment().putAll(environment);
        try {
            processes.putLast(name, builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills a process that {@link #run} has started. */
    void kill(String name) {
        Process process = processes.remove(name);
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    /** Fails with an excerpt of its log if a process has exited without being killed. */
    void requireRunning() {
        processes.forEach((name, process) -> {
            if (!process.isAlive()) {
                throw new LabFailure(
                        "%s exited with status %d; see %s"
                                .formatted(name, process.exitValue(), log(name)),
                        crashReportOrEnd(log(name)));
            }
        });
    }

    private static Path log(String name) {
        return DIRECTORY.resolve(name + ".log");
    }

    private static String crashReportOrEnd(Path log) {
        List<String> lines = Commands.run("cat", log.toString()).lines().toList();
        int first =
                IntStream.range(0, lines.size())
                        .filter(line -> CRASH.matcher(lines.get(line)).find())
                        .findFirst()
                        .orElse(Math.max(0, lines.size() - LOG_LINES));
        return lines.stream().skip(first).limit(LOG_LINES).collect(Collectors.joining("\n"));
    }

    private void runKubernetes(String program, String... options) {
        run(
                program,
                Map.of(),
                Stream.concat(Stream.of(PROGRAMS.resolve(program).toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    @Override
    public void close() {
        List.copyOf(processes.reversed().keySet()).forEach(this::kill);
    }
}
