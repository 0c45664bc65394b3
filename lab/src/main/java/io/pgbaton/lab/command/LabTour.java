package io.pgbaton.lab.command;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.forward.GatewayForward;
import io.pgbaton.lab.host.Machine;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.server.PgBouncerServer;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets;
import io.pgbaton.lab.server.Secrets.Role;
import java.nio.file.Path;

/** Prints the commands and addresses for exploring a lab that is left running. */
final class LabTour {

    private LabTour() {}

    static void print(Lab lab) {
        if (lab.hosts().contains("gateway-1")) {
            Screen.detail("%-35s open this page in a browser".formatted(GatewayForward.open(lab)));
            if (lab.certificates().exist()) {
                Screen.detail(
                        "%-35s log in with any user name, and the password in %s"
                                .formatted("", token(lab)));
            }
        }
        Screen.detail("./pgbaton status                    show the cluster's state");
        Screen.detail("./pgbaton events --follow           show events as they occur");
        Screen.detail("./pgbaton lab status                list the hosts and their logs");
        Screen.detail(
                "./pgbaton lab kill pg1              kill a host (also: freeze, cut, start...)");
        Screen.detail(
                (Machine.privileged() ? "./pgbaton toolbox " : lab.programs().folder())
                        + "psql \"host=127.0.0.21 port="
                        + PgBouncerServer.PORT
                        + " dbname=orders user=app"
                        + " password=$(cat "
                        + RunFolder.seenFromOutside(lab.run().secrets().resolve(Role.APP.user()))
                        + ")\"");
        for (PostgresServer node : lab.nodes()) {
            Screen.detail(
                    "%s at %s:%d".formatted(node.name(), node.address(), PostgresServer.PORT));
        }
        Screen.detail("logs: " + RunFolder.seenFromOutside(lab.run().logs()));
        Screen.detail("./pgbaton lab down                  stop the lab");
    }

    private static Path token(Lab lab) {
        return RunFolder.seenFromOutside(new Secrets(lab.run()).tokenFile());
    }
}
