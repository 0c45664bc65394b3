package io.pgbaton.lab.distance;

import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * A process that simulates latency by reading each packet from a TUN device and writing it back
 * after a delay.
 */
public final class DelayLine {

    private record Packet(byte[] bytes, long due) {}

    private DelayLine() {}

    /** Runs until killed. The arguments are the device name and the delay in nanoseconds. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Tun device = Tun.open(arguments[0]);
        long delay = Long.parseLong(arguments[1]);
        BlockingQueue<Packet> underWay = new LinkedBlockingQueue<>();
        Thread.ofPlatform()
                .daemon()
                .start(() -> {
                    while (true) {
                        byte[] bytes = device.read();
                        underWay.add(new Packet(bytes, System.nanoTime() + delay));
                    }
                });
        while (true) {
            Packet packet = underWay.take();
            for (long early = nanosUntilDue(packet); early > 0; early = nanosUntilDue(packet)) {
                LockSupport.parkNanos(early);
            }
            device.write(packet.bytes());
        }
    }

    private static long nanosUntilDue(Packet packet) {
        return packet.due() - System.nanoTime();
    }
}
