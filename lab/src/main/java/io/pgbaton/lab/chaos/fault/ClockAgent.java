package io.pgbaton.lab.chaos.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.time.Clock;
import java.time.Instant;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * A Java agent that shifts the wall clock of a running JVM. Once it is loaded, {@code
 * Instant.now()} and all other current times in {@code java.time} are offset by the given number of
 * milliseconds. The monotonic clock is unaffected, as when an operator sets the system time.
 */
public final class ClockAgent implements ClassFileTransformer {
    private static final String OFFSET = "pgbaton.lab.clock.offset";
    private static final ClassDesc INSTANT = ClassDesc.of(Instant.class.getName());

    private static boolean woven;

    private ClockAgent() {}

    /** Creates the agent's jar if it does not exist, and returns its path. */
    static Path jar(Path directory) {
        Path jar = directory.resolve("clock-agent.jar");
        if (Files.exists(jar)) {
            return jar;
        }
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.putValue("Agent-Class", ClockAgent.class.getName());
        attributes.putValue("Can-Retransform-Classes", "true");
        String name = ClockAgent.class.getName().replace('.', '/') + ".class";
        try (var code = ClockAgent.class.getResourceAsStream("/" + name);
                JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            if (code == null) {
                throw new IllegalStateException("no class file of the agent");
            }
            out.putNextEntry(new JarEntry(name));
            code.transferTo(out);
            return jar;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Called by the JVM each time the agent is loaded.
     *
     * @param millis the new clock offset in milliseconds
     */
    public static synchronized void agentmain(String millis, Instrumentation instrumentation)
            throws UnmodifiableClassException {
        System.setProperty(OFFSET, millis);
        if (!woven) {
            woven = true;
            instrumentation.addTransformer(new ClockAgent(), true);
            instrumentation.retransformClasses(Clock.class);
        }
    }

    /**
     * Adds the offset to {@code Clock.currentInstant()}, through which java.time reads the system
     * clock.
     */
    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            String name,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] code) {
        if (!"java/time/Clock".equals(name)) {
            return null;
        }
        ClassFile files = ClassFile.of();
        return files.transformClass(
                files.parse(code),
                ClassTransform.transformingMethodBodies(
                        method -> method.methodName().equalsString("currentInstant"), shifting()));
    }

    private static CodeTransform shifting() {
        return (builder, element) -> {
            if (element instanceof ReturnInstruction) {
                builder.ldc(OFFSET)
                        .lconst_0()
                        .invokestatic(
                                ConstantDescs.CD_Long,
                                "getLong",
                                MethodTypeDesc.of(
                                        ConstantDescs.CD_Long,
                                        ConstantDescs.CD_String,
                                        ConstantDescs.CD_long))
                        .invokevirtual(
                                ConstantDescs.CD_Long,
                                "longValue",
                                MethodTypeDesc.of(ConstantDescs.CD_long))
                        .invokevirtual(
                                INSTANT,
                                "plusMillis",
                                MethodTypeDesc.of(INSTANT, ConstantDescs.CD_long));
            }
            builder.with(element);
        };
    }
}
