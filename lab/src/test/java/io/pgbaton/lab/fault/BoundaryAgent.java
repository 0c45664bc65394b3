package io.pgbaton.lab.fault;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.cluster.LabClusterFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.instrument.Instrumentation;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * A Java agent that kills or freezes a coordinator exactly at a phase boundary: after etcd has
 * committed the journal's transaction, and before any more coordinator code runs. A signal sent
 * from outside could not be timed this precisely.
 */
public final class BoundaryAgent {

    /** Used for major upgrades, whose record in etcd does not contain the decider's token. */
    private static final long NO_TOKEN = 0;

    private static @Nullable BoundaryTrigger trigger;
    private static @Nullable MethodHandle raise;

    private BoundaryAgent() {}

    /** Creates the agent's jar in the given directory, and returns the JVM option that loads it. */
    public static String option(Path directory, BoundaryTrigger trigger) {
        Path jar = directory.resolve("boundary-agent.jar");
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.putValue("Premain-Class", BoundaryAgent.class.getName());
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            for (Class<?> type :
                    List.of(
                            BoundaryAgent.class,
                            BoundaryTrigger.class,
                            BoundaryTrigger.Victim.class,
                            CommitTransformer.class,
                            ProcessFault.class)) {
                String name = type.getName().replace('.', '/') + ".class";
                out.putNextEntry(new JarEntry(name));
                try (var code = type.getResourceAsStream("/" + name)) {
                    if (code == null) {
                        throw new IllegalStateException("no class file of " + type);
                    }
                    code.transferTo(out);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return "-javaagent:" + jar + "=" + trigger.directory();
    }

    /**
     * Installs the agent. Called by the JVM before the service's main method.
     *
     * @param directory the directory of the {@link BoundaryTrigger}
     */
    public static void premain(String directory, Instrumentation instrumentation) {
        trigger = new BoundaryTrigger(Path.of(directory));
        Linker linker = Linker.nativeLinker();
        raise =
                linker.downcallHandle(
                        linker.defaultLookup().findOrThrow("raise"),
                        FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
        instrumentation.addTransformer(new CommitTransformer());
    }

    /**
     * Injects the armed fault if the changes reach its phase. Called at the end of {@code
     * FencedKeys.commit}, on the same thread. Ignores the journals of all clusters except the lab's
     * main cluster.
     */
    public static void committed(Change<?>[] changes) {
        for (Change<?> change : changes) {
            if (change.key().path().equals(Key.recovery(LabClusterFile.CLUSTER).path())
                    && change.value() instanceof Journal journal) {
                boundary(journal.phase(), journal.token());
            }
            if (change.value() instanceof MajorUpgrade upgrade) {
                boundary(upgrade.state(), NO_TOKEN);
            }
        }
    }

    private static void boundary(Enum<?> phase, long token) {
        BoundaryTrigger set = trigger;
        MethodHandle signal = raise;
        if (set == null || signal == null) {
            throw new IllegalStateException("the agent was not started");
        }
        String instance = System.getProperty("pgbaton.instance", "unnamed");
        BoundaryTrigger.Victim self = new BoundaryTrigger.Victim(instance, token);
        for (ProcessFault fault : ProcessFault.values()) {
            if (set.claim(phase, fault, self)) {
                try {
                    int unused = (int) signal.invokeExact(fault.signal());
                } catch (Throwable e) {
                    throw new IllegalStateException(e);
                }
            }
        }
    }
}
