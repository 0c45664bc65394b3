package io.pgbaton.lab.command;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.Labs;
import io.pgbaton.lab.host.RunFolder;
import java.time.Duration;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code lab up|down|status|kill|...} commands, which manage a lab for interactive use. */
@Command(
        name = "lab",
        mixinStandardHelpOptions = true,
        description =
                "Start, inspect and stop a local test cluster (the lab), and inject failures into it.")
public final class LabCommand {
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(5);

    @Command(description = "Start a lab and leave it running.")
    int up(@Mixin LabOptions options) {
        Labs.requireNone();
        Lab lab = options.start();
        try {
            lab.publish();
            options.adopt(lab);
            lab.settle(SETTLE_TIMEOUT);
            lab.keep();
        } catch (RuntimeException e) {
            lab.close();
            throw e;
        }
        Screen.print("the lab is up. To explore it:");
        LabTour.print(lab);
        return 0;
    }

    @Command(description = "Stop the running lab and delete its data. The logs are kept.")
    int down() {
        Lab lab = Labs.require();
        lab.close();
        Screen.print("the lab is down; logs: " + RunFolder.seenFromOutside(lab.run().logs()));
        return 0;
    }

    @Command(description = "List the hosts of the running lab, with their state and log file.")
    int status() {
        Lab lab = Labs.require();
        for (String host : lab.hosts()) {
            System.out.printf(
                    "%-15s %-7s %s%n",
                    host,
                    lab.state(host).name().toLowerCase(Locale.ROOT),
                    RunFolder.seenFromOutside(lab.logs(host).getFirst()));
        }
        return 0;
    }

    @Command(description = "Kill all processes of a host at once.")
    int kill(@Parameters(paramLabel = "HOST") String host) {
        return act(() -> Labs.require().kill(host), host + " was killed");
    }

    @Command(description = "Suspend all processes of a host.")
    int freeze(@Parameters(paramLabel = "HOST") String host) {
        return act(() -> Labs.require().freeze(host), host + " is frozen");
    }

    @Command(description = "Resume a frozen host.")
    int thaw(@Parameters(paramLabel = "HOST") String host) {
        return act(() -> Labs.require().thaw(host), host + " has resumed");
    }

    @Command(description = "Disconnect a host by dropping all packets from and to it.")
    int cut(@Parameters(paramLabel = "HOST") String host) {
        return act(() -> Labs.require().cut(host), host + " is disconnected");
    }

    @Command(description = "Reconnect a host that was disconnected with cut.")
    int heal(@Parameters(paramLabel = "HOST") String host) {
        return act(() -> Labs.require().heal(host), host + " is reconnected");
    }

    @Command(description = "Start the stopped servers of a host.")
    int start(@Parameters(paramLabel = "HOST") String host) {
        return act(() -> Labs.require().start(host), host + " is running");
    }

    @Command(description = "Shut down the servers of a host cleanly.")
    int stop(@Parameters(paramLabel = "HOST") String host) {
        return act(() -> Labs.require().stop(host), host + " is stopped");
    }

    private static int act(Runnable action, String done) {
        action.run();
        Screen.print(done);
        return 0;
    }
}
