package io.pgbaton.lab.host;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/** Signals with their numbers on x86 and Arm (signal(7)), sent without starting a program. */
enum Signal {
    KILL(9),
    CONT(18),
    STOP(19);

    private static final MethodHandle SEND =
            Linker.nativeLinker()
                    .downcallHandle(
                            Linker.nativeLinker().defaultLookup().findOrThrow("kill"),
                            FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

    private final int number;

    Signal(int number) {
        this.number = number;
    }

    /** Sends this signal. Does nothing if the process has exited. */
    void send(long pid) {
        try {
            SEND.invokeExact(Math.toIntExact(pid), number);
        } catch (Throwable e) {
            throw new IllegalStateException("kill cannot be called", e);
        }
    }
}
