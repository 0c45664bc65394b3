package io.pgbaton.lab.server;

import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.Launch;
import io.pgbaton.lab.host.RunFolder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A pgbaton service: a Quarkus application in its own JVM, on its own host.
 *
 * @param index the number of this instance within its kind, starting at 1
 * @param settings configuration properties in addition to its address and identity
 * @param jvmOptions additional JVM options
 * @param trains whether it records an AOT cache if there is none
 */
public record PgbatonService(
        ServiceKind kind,
        String instance,
        int index,
        Path checkout,
        Map<String, String> settings,
        List<String> jvmOptions,
        boolean trains,
        RunFolder run)
        implements Server {

    public PgbatonService {
        settings = Map.copyOf(settings);
        jvmOptions = List.copyOf(jvmOptions);
    }

    @Override
    public String name() {
        return kind.serverName(instance);
    }

    @Override
    public String host() {
        return name();
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return List.of(http());
    }

    public InetSocketAddress http() {
        return new InetSocketAddress(kind.address(index), kind.port());
    }

    @Override
    public void prepare() {
        if (!Files.exists(jar())) {
            throw new LabFailure(
                    "the service %s is not built: %s is missing".formatted(kind.module(), jar()),
                    "Build it: ./pgbaton mvn -Dquick package");
        }
    }

    @Override
    public Launch launch() {
        Optional<Path> executable = executable();
        List<String> command =
                new ArrayList<>(
                        executable.map(path -> List.of(path.toString())).orElseGet(this::java));
        command.addAll(jvmOptions);
        Map<String, String> all = new TreeMap<>(settings);
        all.put("quarkus.http.host", http().getHostString());
        all.put("quarkus.http.port", Integer.toString(http().getPort()));
        all.putIfAbsent("pgbaton.http.anonymous", "true");
        all.put("pgbaton.instance", name());
        if (kind == ServiceKind.HEALTH_MONITOR) {
            all.putIfAbsent("pgbaton.vantage", instance);
        }
        all.forEach((key, value) -> command.add("-D" + key + "=" + value));
        if (executable.isEmpty()) {
            command.addAll(List.of("-jar", jar().toString()));
        }
        Map<String, String> environment = new TreeMap<>(new ClientAccess(run).service(host()));
        environment.put("XDG_CACHE_HOME", new LabNames(run).cache(name()).toString());
        return new Launch(command, false, environment, kind.priority(), List.of());
    }

    /**
     * Returns the JVM command line.
     *
     * <p>With only one JIT compiler, a JVM reserves a fifth of the usual code cache, and runs a
     * full garbage collection whenever a part of it fills. That costs 0.4 s at startup, or 70 ms
     * during a switchover.
     *
     * <p>Virtual threads that load classes pin their carrier threads. With one carrier per CPU, all
     * carriers can be waiting for a lock whose next owner has no carrier.
     */
    private List<String> java() {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "java",
                                "-Xmx128m",
                                "-Xmn40m",
                                "-XX:+ExitOnOutOfMemoryError",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:ReservedCodeCacheSize=240m",
                                "-XX:CompileThresholdScaling=0.2",
                                "-Djdk.reflect.useNativeAccessorOnly=true",
                                "-Djdk.virtualThreadScheduler.parallelism=16",
                                "-Djdk.tls.namedGroups=x25519,secp256r1,secp384r1,secp521r1",
                                "--sun-misc-unsafe-memory-access=allow",
                                "--enable-native-access=ALL-UNNAMED"));
        command.addAll(cache().options(trains));
        return command;
    }

    @Override
    public boolean ready() {
        Certificates certificates = new Certificates(run);
        return Endpoints.get(
                        "%s://%s:%d/q/health/ready"
                                .formatted(
                                        certificates.exist() ? "https" : "http",
                                        http().getHostString(),
                                        http().getPort()),
                        certificates.exist() ? certificates.files(host()).context() : null)
                .isPresent();
    }

    /**
     * Returns false. Services could start at any time, but starting a JVM is expensive, so the
     * infrastructure servers start first.
     */
    @Override
    public boolean isInfrastructure() {
        return false;
    }

    @Override
    public boolean recording() {
        return trains && executable().isEmpty() && !cache().ready();
    }

    @Override
    public void keepRecording() {
        cache().install();
    }

    private AotCache cache() {
        return AotCache.of(kind.module(), List.of(jar().getParent()), run);
    }

    /**
     * Returns whether the service runs as a native executable, to which no Java agent can be
     * attached.
     */
    public boolean isNative() {
        return executable().isPresent();
    }

    /**
     * Returns the native executable if it is newer than the jar and all JVM options are settings.
     */
    private Optional<Path> executable() {
        if (!jvmOptions.stream().allMatch(option -> option.startsWith("-Dpgbaton."))) {
            return Optional.empty();
        }
        Path target = checkout.resolve(kind.module()).resolve("target");
        try (DirectoryStream<Path> built = Files.newDirectoryStream(target, "pgbaton-*-runner")) {
            for (Path path : built) {
                if (Files.getLastModifiedTime(path).compareTo(Files.getLastModifiedTime(jar()))
                        > 0) {
                    return Optional.of(path);
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new LabFailure(
                    "cannot read " + target, "Build it: ./pgbaton mvn -Dquick package", e);
        }
    }

    private Path jar() {
        return checkout.resolve(kind.module()).resolve("target/quarkus-app/quarkus-run.jar");
    }
}
