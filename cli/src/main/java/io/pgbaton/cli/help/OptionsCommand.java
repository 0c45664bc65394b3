package io.pgbaton.cli.help;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code pgbaton options}. Prints its own help, the only one with the connection options. */
@Command(
        name = "options",
        header = "List the options to connect to etcd, Kafka and the services.",
        description = {
            "",
            "Every command accepts these options, before or after its name. An option overrides its environment variable. The packaged command also reads these variables from /etc/pgbaton/pgbaton.env."
        },
        footer = {
            "# Connect to an etcd cluster with three members",
            "pgbaton status --etcd etcd1:2379,etcd2:2379,etcd3:2379",
            "# Connect to etcd with TLS",
            "pgbaton status --etcd https://etcd1:2379 --etcd-cacert ca.pem"
        })
public final class OptionsCommand implements Runnable {

    @Spec private @Nullable CommandSpec spec;

    @Override
    public void run() {
        CommandLine command = Objects.requireNonNull(spec).commandLine();
        command.usage(command.getOut());
    }
}
