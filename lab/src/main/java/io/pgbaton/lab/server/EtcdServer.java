package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Launch;
import io.pgbaton.lab.host.Machine;
import io.pgbaton.lab.host.Priority;
import io.pgbaton.lab.host.RunFolder;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An etcd member.
 *
 * @param name the member's name, such as etcd1
 * @param host the same as its name, or a database host if it is colocated
 * @param address its host's address
 * @param members the names and addresses of all members
 * @param roundTrip the round-trip time between members, in milliseconds
 */
public record EtcdServer(
        String name,
        String host,
        String address,
        List<Member> members,
        int roundTrip,
        RunFolder run)
        implements Server {
    private static final int CLIENT_PORT = Machine.port(2379);
    private static final int PEER_PORT = Machine.port(2380);

    /** The name and address by which a member's peers know it. */
    public record Member(String name, String address) {
        String peer(String scheme) {
            return name + "=" + scheme + "://" + address + ":" + PEER_PORT;
        }
    }

    public EtcdServer {
        members = List.copyOf(members);
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return List.of(client(), new InetSocketAddress(address, PEER_PORT));
    }

    /** Returns the address for client connections. */
    public InetSocketAddress client() {
        return new InetSocketAddress(address, CLIENT_PORT);
    }

    @Override
    public void prepare() {
        run.make(run.of(name));
    }

    @Override
    public Launch launch() {
        String peers = members.stream().map(m -> m.peer(scheme())).collect(Collectors.joining(","));
        String client = clientUrl();
        String peer = scheme() + "://" + address + ":" + PEER_PORT;
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "etcd",
                                "--name=" + name,
                                "--data-dir=" + run.of(name).resolve("data"),
                                "--listen-client-urls=" + client,
                                "--advertise-client-urls=" + client,
                                "--listen-peer-urls=" + peer,
                                "--initial-advertise-peer-urls=" + peer,
                                "--initial-cluster=" + peers,
                                "--initial-cluster-state=new",
                                "--initial-cluster-token=" + run.name(),
                                "--heartbeat-interval=" + heartbeat(),
                                "--election-timeout=" + 10 * heartbeat(),
                                // Sync the database file less often than the default 100 ms.
                                // Commits and crash recovery depend only on etcd's write-ahead log.
                                "--backend-batch-interval=1s",
                                "--log-level=warn"));
        if (certificates().exist()) {
            command.addAll(tls(""));
            command.addAll(tls("peer-"));
            // On loopback, all members connect from the same address.
            command.add("--experimental-peer-skip-client-san-verification");
        }
        return Launch.asRoot(command).with(Priority.AWAITED);
    }

    /** Returns the options for mutual TLS. */
    private List<String> tls(String whose) {
        return List.of(
                "--" + whose + "trusted-ca-file=" + certificates().authority(),
                "--" + whose + "cert-file=" + certificates().certificate(host),
                "--" + whose + "key-file=" + certificates().key(host),
                "--" + whose + "client-cert-auth");
    }

    /** Returns the URL that is advertised to clients. */
    public String clientUrl() {
        return scheme() + "://" + address + ":" + CLIENT_PORT;
    }

    /**
     * Returns the heartbeat interval in milliseconds, which must exceed the round-trip time. The
     * election timeout is ten times as long (etcd documentation, Tuning).
     */
    private int heartbeat() {
        return Math.max(50, roundTrip + roundTrip / 4);
    }

    private String scheme() {
        return certificates().exist() ? "https" : "http";
    }

    private Certificates certificates() {
        return new Certificates(run);
    }

    @Override
    public boolean ready() {
        return Endpoints.get(
                        clientUrl() + "/health",
                        certificates().exist() ? certificates().files(host).context() : null)
                .filter(body -> body.contains("\"health\":\"true\""))
                .isPresent();
    }
}
