package io.pgbaton.lab.chaos.history;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.lab.chaos.history.Operation.Append;
import io.pgbaton.lab.chaos.history.Operation.Read;
import io.pgbaton.lab.host.LabFailure;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;

/**
 * Records client operations as they happen, in a gzipped file of JSON lines. Each line has a type
 * ({@code invoke}, {@code ok}, {@code fail}, {@code info}, or {@code note} for cluster events) and
 * the nanoseconds of the monotonic clock since the start. Thread-safe.
 */
public final class History implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final long begin = System.nanoTime();
    private final Writer file;
    private final Map<Long, Operation> pending = new TreeMap<>();
    private final List<Operation> completed = new ArrayList<>();
    private long nextId = 1;
    private boolean closed;

    /**
     * Opens a history file.
     *
     * @param path the file to create or overwrite
     */
    public History(Path path) {
        try {
            file =
                    new BufferedWriter(
                            new OutputStreamWriter(
                                    new GZIPOutputStream(Files.newOutputStream(path)),
                                    StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Records the start of an append, and returns its id, which is also the element to append. */
    public synchronized long append(int client, Route route, List<Integer> lists) {
        return ask("append", lists, Append.asked(nextId++, client, route, now(), lists));
    }

    /** Records the start of a read, and returns its id. */
    public synchronized long read(int client, Route route, List<Integer> lists) {
        return ask("read", lists, Read.asked(nextId++, client, route, now()));
    }

    /** Records that an append was acknowledged. */
    public synchronized void appended(long id, AnsweringServer server) {
        if (pending.remove(id) instanceof Append asked) {
            Append append = asked.ended(now(), Ending.OK, server);
            completed.add(append);
            write(answer(append, server));
        }
    }

    /** Records the result of a read: the elements of each requested list, in order. */
    public synchronized void answered(
            long id, AnsweringServer server, Map<Integer, List<Long>> seen) {
        if (pending.remove(id) instanceof Read asked) {
            Read read = asked.ended(now(), Ending.OK, server).with(seen);
            completed.add(read);
            ObjectNode line = answer(read, server);
            ObjectNode values = line.putObject("seen");
            seen.forEach((list, elements) -> {
                ArrayNode array = values.putArray(list.toString());
                elements.forEach(array::add);
            });
            write(line);
        }
    }

    /**
     * Records that an operation ended with an error.
     *
     * @param ending FAIL if it certainly had no effect, otherwise INFO
     */
    public synchronized void failed(long id, Ending ending, String error) {
        Operation asked = pending.remove(id);
        if (asked != null) {
            Operation operation = asked.ended(now(), ending, null);
            completed.add(operation);
            write(end(operation).put("error", error));
        }
    }

    /** Records a cluster event, such as a fault. */
    public synchronized void note(String text) {
        write(line("note", now()).put("text", text));
    }

    /** Returns all operations. Those still waiting for a response count as {@link Ending#INFO}. */
    public synchronized List<Operation> operations() {
        List<Operation> all = new ArrayList<>(completed);
        all.addAll(pending.values());
        return all;
    }

    /** Closes the file. Later operations are not written to it. */
    @Override
    public synchronized void close() {
        try {
            closed = true;
            file.close();
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    private long ask(String what, List<Integer> lists, Operation operation) {
        pending.put(operation.id(), operation);
        ObjectNode line =
                line("invoke", operation.invoked())
                        .put("op", operation.id())
                        .put("do", what)
                        .put("client", operation.client())
                        .put("route", operation.route().name().toLowerCase(Locale.ROOT));
        ArrayNode keys = line.putArray("lists");
        lists.forEach(keys::add);
        write(line);
        return operation.id();
    }

    private static ObjectNode answer(Operation operation, AnsweringServer server) {
        return end(operation).put("node", server.node()).put("timeline", server.timeline());
    }

    private static ObjectNode end(Operation operation) {
        return line(word(operation.ending()), operation.ended()).put("op", operation.id());
    }

    private static ObjectNode line(String type, long now) {
        return JSON.createObjectNode().put("nanos", now).put("type", type);
    }

    private static String word(Ending ending) {
        return ending.name().toLowerCase(Locale.ROOT);
    }

    private void write(ObjectNode line) {
        if (closed) {
            return;
        }
        try {
            file.write(line.toString());
            file.write('\n');
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    private long now() {
        return System.nanoTime() - begin;
    }

    private static LabFailure unwritable(IOException e) {
        return new LabFailure(
                "cannot write the history: " + e.getMessage(), "Is the disk full?", e);
    }
}
