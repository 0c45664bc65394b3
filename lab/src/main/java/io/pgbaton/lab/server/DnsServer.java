package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.RunFolder;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Two name servers for the lab's hosts, which can fail in the ways that real ones do. They run in
 * the process that started the lab, and replace {@code /etc/resolv.conf} in its mount namespace.
 * The resolver keeps its default timeouts. Thread-safe.
 */
public final class DnsServer implements AutoCloseable {
    private static final List<String> ADDRESSES = List.of("127.0.0.101", "127.0.0.102");
    private static final String RESOLV_CONF = "/etc/resolv.conf";
    private static final Duration DELAY = Duration.ofSeconds(4);

    // RFC 1035, section 4.1.
    private static final int PORT = 53;
    private static final int MAX_MESSAGE = 512;
    private static final int HEADER = 12;
    private static final int TYPE_A = 1;
    private static final int RESPONSE_FLAGS = 0x8580;
    private static final int SERVFAIL = 2;
    private static final int NXDOMAIN = 3;
    private static final int POINTER_TO_QUESTION = 0xC000 + HEADER;

    /** How the name servers respond. */
    public enum Mode {
        ANSWERING,
        /** No query is answered. */
        SILENT,
        /** Each answer takes 4 s. */
        SLOW,
        /** The first name server is silent, so each lookup takes the resolver's timeout of 5 s. */
        FIRST_SILENT,
        /** Half of the client ports get no answer, as behind a Service with one dead pod of two. */
        HALF_SILENT,
        /** Each query fails at once with SERVFAIL. */
        FAILING,
        /** Each name is reported as not existing. */
        EMPTY
    }

    private final Map<String, String> records = new ConcurrentHashMap<>();
    private final List<DatagramSocket> sockets = new ArrayList<>();
    private volatile Mode mode = Mode.ANSWERING;

    private DnsServer() {}

    /** Starts the name servers, with a record for each of the given hosts. */
    public static DnsServer start(RunFolder run, Map<String, String> hostsByAddress) {
        DnsServer dns = new DnsServer();
        hostsByAddress.forEach((address, host) -> dns.resolve(host, address));
        ADDRESSES.forEach(dns::listen);
        Path settings = run.folder().resolve("resolv.conf");
        RunFolder.writeAtomically(
                settings,
                ADDRESSES.stream()
                        .map(address -> "nameserver " + address + "\n")
                        .collect(Collectors.joining()));
        Commands.run("mount", "--bind", settings.toString(), RESOLV_CONF);
        return dns;
    }

    public void set(Mode next) {
        mode = next;
    }

    /** Sets the address record of one of the lab's hosts. */
    public void resolve(String host, String address) {
        records.put(LabNames.of(host), address);
    }

    private void listen(String address) {
        try {
            DatagramSocket socket = new DatagramSocket(new InetSocketAddress(address, PORT));
            sockets.add(socket);
            boolean first = sockets.size() == 1;
            Thread.ofPlatform().daemon().name("dns-server").start(() -> serve(socket, first));
        } catch (IOException e) {
            sockets.forEach(DatagramSocket::close);
            throw new LabFailure(
                    "the name server cannot listen on " + address,
                    "Stop the program that uses port 53 there.",
                    e);
        }
    }

    private void serve(DatagramSocket socket, boolean first) {
        while (!socket.isClosed()) {
            DatagramPacket query = new DatagramPacket(new byte[MAX_MESSAGE], MAX_MESSAGE);
            try {
                socket.receive(query);
            } catch (IOException e) {
                return;
            }
            Mode now = mode;
            boolean dropped =
                    switch (now) {
                        case SILENT -> true;
                        case FIRST_SILENT -> first;
                        case HALF_SILENT -> query.getPort() % 2 == 0;
                        case ANSWERING, SLOW, FAILING, EMPTY -> false;
                    };
            if (!dropped) {
                Thread.startVirtualThread(() -> respond(socket, query, now));
            }
        }
    }

    private void respond(DatagramSocket socket, DatagramPacket query, Mode now) {
        try {
            if (now == Mode.SLOW) {
                Thread.sleep(DELAY);
            }
            ByteBuffer response = response(query.getData(), now);
            socket.send(
                    new DatagramPacket(
                            response.array(), response.position(), query.getSocketAddress()));
        } catch (IOException | InterruptedException e) {
            // The lab is closing.
        }
    }

    private ByteBuffer response(byte[] query, Mode now) {
        ByteBuffer in = ByteBuffer.wrap(query).position(HEADER);
        List<String> labels = new ArrayList<>();
        for (int length = in.get(); length > 0; length = in.get()) {
            labels.add(new String(query, in.position(), length, StandardCharsets.US_ASCII));
            in.position(in.position() + length);
        }
        short type = in.getShort();
        short recordClass = in.getShort();
        String address =
                now == Mode.EMPTY
                        ? null
                        : records.get(String.join(".", labels).toLowerCase(Locale.ROOT));
        int error = now == Mode.FAILING ? SERVFAIL : address == null ? NXDOMAIN : 0;
        boolean answers = error == 0 && type == TYPE_A;

        ByteBuffer out = ByteBuffer.allocate(MAX_MESSAGE);
        out.put(query, 0, 2).putShort((short) (RESPONSE_FLAGS | error));
        out.putShort((short) 1).putShort((short) (answers ? 1 : 0)).putInt(0);
        out.put(query, HEADER, in.position() - HEADER);
        if (answers && address != null) {
            byte[] bytes = InetAddress.ofLiteral(address).getAddress();
            out.putShort((short) POINTER_TO_QUESTION).putShort(type).putShort(recordClass);
            out.putInt(1).putShort((short) bytes.length).put(bytes);
        }
        return out;
    }

    @Override
    public void close() {
        sockets.forEach(DatagramSocket::close);
        Commands.run("umount", "--lazy", RESOLV_CONF);
    }
}
