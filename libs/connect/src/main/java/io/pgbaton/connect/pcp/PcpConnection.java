package io.pgbaton.connect.pcp;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.connect.node.Addresses;
import io.pgbaton.connect.pcp.PcpFailure.Kind;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;

/** A PCP connection with a single deadline, after which anything that it is waiting for fails. */
final class PcpConnection implements AutoCloseable {

    /**
     * The maximum number of bytes received in one session. A pgpool with 128 backends sends a tenth
     * of that.
     */
    private static final int MAX_BYTES = 8 << 20;

    private final NodeAddress address;
    private final long end;
    private final Socket socket = new Socket();
    private final DataInputStream in;
    private int received;

    PcpConnection(NodeAddress address, Duration time) throws PcpFailure {
        this.address = address;
        this.end = System.nanoTime() + time.toNanos();
        try {
            socket.setTcpNoDelay(true);
            InetAddress host =
                    new Addresses()
                            .resolveWithin(address.host(), time).stream()
                                    .findFirst()
                                    .orElseThrow(() -> new UnknownHostException(address.host()));
            socket.connect(new InetSocketAddress(host, address.port()), left());
            in = new DataInputStream(new Timed(socket.getInputStream()));
        } catch (IOException e) {
            close();
            throw new PcpFailure(
                    Kind.SILENT,
                    address
                            + " cannot be reached over PCP ("
                            + e.getMessage()
                            + "); check that pgpool is running and that pcp_listen_addresses is set in pgpool.conf",
                    e);
        }
    }

    void send(byte[] request) throws PcpFailure {
        try {
            socket.getOutputStream().write(request);
        } catch (IOException e) {
            throw broken(e);
        }
    }

    /** Reads the next packet, skipping notices. */
    Frame receive() throws PcpFailure {
        try {
            while (true) {
                char type = (char) in.readUnsignedByte();
                int length = in.readInt() - Integer.BYTES;
                if (length < 0 || length > Frame.MAX_LENGTH) {
                    throw new PcpFailure(
                            Kind.GARBLED,
                            address
                                    + " does not use the PCP protocol; check that the pool's admin address uses pcp_port from pgpool.conf");
                }
                received += 1 + Integer.BYTES + length;
                if (received > MAX_BYTES) {
                    throw new PcpFailure(
                            Kind.GARBLED,
                            address + " sent a PCP response that exceeds the size limit");
                }
                Frame frame = new Frame(type, in.readNBytes(length));
                if (frame.payload().length < length) {
                    throw new EOFException("the connection was closed in the middle of a response");
                }
                if (type != 'N') {
                    return frame;
                }
            }
        } catch (IOException e) {
            throw broken(e);
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // The socket is unusable either way.
            return;
        }
    }

    private PcpFailure broken(IOException e) {
        String reason =
                switch (e) {
                    case SocketTimeoutException late -> "did not answer in time";
                    case EOFException over -> "closed the connection";
                    default -> "lost the connection: " + e.getMessage();
                };
        return new PcpFailure(Kind.SILENT, "the PCP server of " + address + " " + reason, e);
    }

    private int left() throws SocketTimeoutException {
        long millis = (end - System.nanoTime()) / 1_000_000;
        if (millis <= 0) {
            throw new SocketTimeoutException("the PCP session timed out");
        }
        return (int) Math.min(millis, Integer.MAX_VALUE);
    }

    /**
     * An input stream that limits each read to the time left until the deadline, so that a response
     * arriving byte by byte cannot restart the timeout.
     */
    private final class Timed extends InputStream {
        private final InputStream raw;

        Timed(InputStream raw) {
            this.raw = raw;
        }

        @Override
        public int read() throws IOException {
            socket.setSoTimeout(left());
            return raw.read();
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            socket.setSoTimeout(left());
            return raw.read(bytes, offset, length);
        }
    }
}
