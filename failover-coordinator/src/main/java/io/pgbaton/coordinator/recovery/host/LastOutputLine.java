package io.pgbaton.coordinator.recovery.host;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Captures the last line of a program's output. Keeps reading until all writers have closed the
 * stream, because a process that the program leaves running, such as a server, would block on a
 * full pipe.
 */
final class LastOutputLine {

    private static final int MAX_LENGTH = 300;
    private static final long TIMEOUT_MILLIS = 500;

    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile String line = "";

    private LastOutputLine() {}

    /** Starts reading the output on a new thread. */
    static LastOutputLine of(InputStream output) {
        LastOutputLine words = new LastOutputLine();
        Thread.ofVirtual().name("last-words").start(() -> words.read(output));
        return words;
    }

    private void read(InputStream output) {
        byte[] buffer = new byte[4096];
        StringBuilder last = new StringBuilder();
        try (output) {
            for (int size = output.read(buffer); size >= 0; size = output.read(buffer)) {
                last.append(new String(buffer, 0, size, StandardCharsets.UTF_8));
                last.delete(0, Math.max(0, last.length() - 2 * MAX_LENGTH));
                line = last(last.toString());
            }
        } catch (IOException e) {
            // The program was killed. Keep the output that was read so far.
        } finally {
            ended.countDown();
        }
    }

    private static String last(String text) {
        String line =
                text.lines().filter(each -> !each.isBlank()).reduce("", (_, next) -> next).strip();
        return line.replaceAll("\\p{Cntrl}", " ")
                .substring(Math.max(0, line.length() - MAX_LENGTH));
    }

    /**
     * Returns the last nonblank line, after waiting briefly for the end of the output. Called once
     * the program has exited.
     */
    String awaitLastLine() throws InterruptedException {
        boolean _ = ended.await(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        return line;
    }
}
