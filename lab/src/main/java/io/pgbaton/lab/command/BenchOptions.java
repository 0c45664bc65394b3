package io.pgbaton.lab.command;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.server.PostgresServer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that all failover and switchover benchmarks have. */
final class BenchOptions {
    /** The default of {@code failover.silence}, and the lab's {@code wal_receiver_timeout}. */
    private static final int DEFAULT_MILLIS = 3000;

    private static final int MIN_MILLIS = 1000;

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "10",
            description = "Number of measurements (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--dns-down",
            description =
                    "Declare all servers by host name, and make DNS stop responding before the failure.")
    private boolean dnsDown;

    @Option(
            names = "--silence",
            paramLabel = "3000ms",
            converter = Milliseconds.class,
            description =
                    "Set failover.silence, the time after which a silent primary counts as failed.")
    private int silence = DEFAULT_MILLIS;

    @Option(
            names = "--wal-receiver-timeout",
            paramLabel = "3000ms",
            converter = Milliseconds.class,
            description = "Set wal_receiver_timeout on all nodes.")
    private int walReceiverTimeout = DEFAULT_MILLIS;

    @Mixin private final JsonFile json = new JsonFile();

    /**
     * Checks the options before a lab is started.
     *
     * @throws LabFailure if one of them is invalid
     */
    void check() {
        requireRuns(runs);
        requireLongEnough("--silence", silence);
        requireLongEnough("--wal-receiver-timeout", walReceiverTimeout);
        json.check();
    }

    static void requireRuns(int runs) {
        if (runs < 1) {
            throw new LabFailure("--runs " + runs + " is out of range", "Specify 1 or more.");
        }
    }

    private static void requireLongEnough(String option, int millis) {
        if (millis < MIN_MILLIS) {
            throw new LabFailure(
                    "%s %dms is too short".formatted(option, millis),
                    "Specify " + MIN_MILLIS + "ms or more.");
        }
    }

    int runs() {
        return runs;
    }

    boolean dnsDown() {
        return dnsDown;
    }

    /** Applies the detection settings to an adopted cluster. */
    void applySettings(Lab lab) {
        if (silence != DEFAULT_MILLIS) {
            LabAdoption.reapply(
                    lab,
                    file -> file.replace("failover: {", "failover: { silence: " + silence + "ms,"));
        }
        if (walReceiverTimeout != DEFAULT_MILLIS) {
            for (PostgresServer node : lab.nodes()) {
                node.asSuperuser(
                        "ALTER SYSTEM SET wal_receiver_timeout = %d; SELECT pg_reload_conf();"
                                .formatted(walReceiverTimeout));
            }
        }
    }

    BenchSetup setup(Lab lab, BenchFailure failure) {
        return new BenchSetup(
                failure,
                BenchSetup.services(lab),
                dnsDown,
                lab.plan().has(LabPlan.Extra.BUSY),
                lab.plan().has(LabPlan.Extra.LONG_TRANSACTIONS),
                silence,
                walReceiverTimeout);
    }

    /** Returns the {@code --json} option. */
    JsonFile json() {
        return json;
    }
}
