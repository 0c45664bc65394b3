package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.RunFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The DNS names of a run's hosts. Unless names are assigned, all servers are declared by IP
 * address.
 */
public record LabNames(RunFolder run) {
    private static final String DOMAIN = ".lab.test";
    private static final Pattern ADDRESS = Pattern.compile("127\\.0\\.[0-9]+\\.[0-9]+");

    /** Returns the DNS name of one of the lab's hosts. */
    public static String of(String host) {
        return host + DOMAIN;
    }

    /** Makes the run use DNS names for the given hosts, in addition to any earlier ones. */
    public void assign(Map<String, String> hostsByAddress) {
        RunFolder.writeAtomically(
                table(),
                (assigned() ? Secrets.read(table()).strip() + "\n" : "")
                        + hostsByAddress.entrySet().stream()
                                .map(host -> host.getKey() + " " + of(host.getValue()) + "\n")
                                .collect(Collectors.joining()));
    }

    public boolean assigned() {
        return Files.exists(table());
    }

    /** Returns the text with each address replaced by its name, if names are assigned. */
    public String in(String text) {
        Map<String, String> names = new TreeMap<>();
        if (assigned()) {
            Secrets.read(table())
                    .lines()
                    .map(line -> line.split(" ", -1))
                    .forEach(command -> names.put(command[0], command[1]));
        }
        return ADDRESS.matcher(text)
                .replaceAll(address -> names.getOrDefault(address.group(), address.group()));
    }

    /** Creates the pools' hosts file, which the pool-configurators maintain. */
    public void createPoolHosts() {
        Commands.run("install", "-m", "644", "/etc/hosts", poolHosts().toString());
    }

    /** Returns the file that the pools have mounted as /etc/hosts. */
    public Path poolHosts() {
        return run.folder().resolve("pool-hosts");
    }

    /** Returns the directory in which one of pgbaton's programs saves addresses. */
    Path cache(String program) {
        return run.of("cache").resolve(program);
    }

    private Path table() {
        return run.folder().resolve("names");
    }
}
