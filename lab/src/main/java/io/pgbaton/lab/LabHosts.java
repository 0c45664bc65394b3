package io.pgbaton.lab;

import io.pgbaton.lab.host.HostGroups;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.ProcessGroup;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Server;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Maps a lab's hosts to their servers. An unknown name causes a {@link LabFailure}. */
final class LabHosts {

    private final LabServers servers;
    private final HostGroups groups;

    LabHosts(LabServers servers, HostGroups groups) {
        this.servers = servers;
        this.groups = groups;
    }

    /** Returns the names of all hosts. */
    Set<String> names() {
        Set<String> hosts = new LinkedHashSet<>();
        servers.all().forEach(server -> hosts.add(server.host()));
        return hosts;
    }

    HostState state(String host) {
        ProcessGroup group = group(host);
        if (!group.populated()) {
            return HostState.DOWN;
        }
        return group.frozen() ? HostState.FROZEN : HostState.UP;
    }

    /** Returns the group that contains a host's processes. */
    ProcessGroup group(String host) {
        on(host);
        return groups.host(host);
    }

    /** Returns all IP addresses of a host. */
    Set<String> addresses(String host) {
        Set<String> addresses = new LinkedHashSet<>();
        on(host).stream()
                .flatMap(server -> server.addresses().stream())
                .forEach(address -> addresses.add(address.getHostString()));
        return addresses;
    }

    /** Returns the servers of a host, in start order. */
    List<Server> on(String host) {
        List<Server> found =
                servers.all().stream().filter(server -> server.host().equals(host)).toList();
        if (found.isEmpty()) {
            throw unknown(host);
        }
        return found;
    }

    /** Returns the server with the given name. */
    Server server(String name) {
        return servers.all().stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst()
                .orElseThrow(() -> unknown(name));
    }

    /** Returns the database node with the given name. */
    PostgresServer node(String name) {
        return servers.postgres().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> unknown(name));
    }

    private LabFailure unknown(String name) {
        return new LabFailure(
                "this lab has no host '" + name + "'",
                "Available hosts: " + String.join(", ", names()));
    }
}
