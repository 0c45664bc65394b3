package io.pgbaton.lab.chaos.fault;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.host.Commands;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Shifts the wall clock of a single service. All services share the machine's clock, and a time
 * namespace offsets only the monotonic clocks (time_namespaces(7)), so an agent changes the time
 * inside the JVM.
 */
record ClockStep(Lab lab, String service) {

    /** Sets the service's clock offset. Does nothing if the service is not running. */
    void set(Duration offset) {
        lab.pid(service).ifPresent(pid -> set(pid, ClockAgent.jar(lab.run().folder()), offset));
    }

    /** Sets the clock offset of any JVM on this machine. */
    static void set(long pid, Path agent, Duration offset) {
        Commands.run(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                Long.toString(pid),
                "JVMTI.agent_load",
                agent.toString(),
                Long.toString(offset.toMillis()));
    }
}
