package io.pgbaton.lab.distance;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * A TUN network device, whose packets this program reads and writes (Linux,
 * Documentation/networking/tuntap.rst). One thread may read while another writes.
 */
final class Tun {

    private static final int READ_AND_WRITE = 2;
    private static final int SET_DEVICE = 0x400454ca;
    private static final short PACKETS_ONLY = 0x0001 | 0x1000;
    private static final int REQUEST_SIZE = 40;
    private static final int NAME_SIZE = 16;
    private static final int MAX_LENGTH = 1 << 16;

    private static final Linker LINKER = Linker.nativeLinker();
    private static final MethodHandle OPEN =
            function("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), 2);
    private static final MethodHandle IOCTL =
            function("ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS), 2);
    private static final MethodHandle READ =
            function("read", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG), 3);
    private static final MethodHandle WRITE =
            function("write", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG), 3);

    private final int file;
    private final MemorySegment in = Arena.ofAuto().allocate(MAX_LENGTH);
    private final MemorySegment out = Arena.ofAuto().allocate(MAX_LENGTH);

    private Tun(int file) {
        this.file = file;
    }

    /** Attaches to an existing device. */
    static Tun open(String device) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            int file = (int) OPEN.invokeExact(arena.allocateFrom("/dev/net/tun"), READ_AND_WRITE);
            MemorySegment request = arena.allocate(REQUEST_SIZE);
            request.setString(0, device);
            request.set(JAVA_SHORT, NAME_SIZE, PACKETS_ONLY);
            if (file < 0 || (int) IOCTL.invokeExact(file, (long) SET_DEVICE, request) < 0) {
                throw new IOException("cannot attach to the TUN device " + device);
            }
            return new Tun(file);
        } catch (IOException e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /** Waits for the next packet and returns it. */
    byte[] read() {
        try {
            long length = (long) READ.invokeExact(file, in, (long) MAX_LENGTH);
            if (length < 0) {
                throw new IllegalStateException("cannot read from the TUN device");
            }
            return in.asSlice(0, length).toArray(JAVA_BYTE);
        } catch (RuntimeException e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Writes a packet. If the kernel has no buffer space, the packet is dropped, as on a real
     * network.
     */
    void write(byte[] packet) {
        MemorySegment.copy(packet, 0, out, JAVA_BYTE, 0, packet.length);
        try {
            long _ = (long) WRITE.invokeExact(file, out, (long) packet.length);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    private static MethodHandle function(String name, FunctionDescriptor type, int fixed) {
        MemorySegment at = LINKER.defaultLookup().findOrThrow(name);
        return fixed < type.argumentLayouts().size()
                ? LINKER.downcallHandle(at, type, Linker.Option.firstVariadicArg(fixed))
                : LINKER.downcallHandle(at, type);
    }
}
