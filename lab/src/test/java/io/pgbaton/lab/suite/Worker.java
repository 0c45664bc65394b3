package io.pgbaton.lab.suite;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.lab.suite.Unit.JUnitClass;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs test classes in the toolbox, one for each line of standard input. They share one launcher
 * session, so that a {@link io.pgbaton.lab.SharedLab} keeps running from one class to the next.
 */
public final class Worker {

    /** Begins the line of standard output that has the outcome of a class. */
    static final String REPLY = "outcome ";

    private static final ObjectMapper JSON = new ObjectMapper();

    private Worker() {}

    /** Asks for a class to be run with its output in the file {@code log}. */
    record Request(JUnitClass test, String log) {}

    public static void main(String[] arguments) throws IOException {
        PrintStream replies = System.out;
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        try (LauncherSession session = LauncherFactory.openSession()) {
            for (String line = requests.readLine(); line != null; line = requests.readLine()) {
                Request request = decode(line, Request.class);
                PrintStream log =
                        new PrintStream(new FileOutputStream(request.log(), true), true, UTF_8);
                System.setOut(log);
                System.setErr(log);
                replies.println("\n" + REPLY + encode(run(session.getLauncher(), request.test())));
            }
        }
        // A test that has timed out may have left a thread that would keep the JVM alive.
        System.exit(0);
    }

    static Outcome run(Launcher launcher, JUnitClass test) {
        PostDiscoveryFilter tier =
                found -> FilterResult.includedIf(ClassUnits.tier(found.getTags()) == test.tier());
        LauncherDiscoveryRequestBuilder request =
                LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClass(test.className()))
                        .filters(tier);
        OutcomeListener listener = new OutcomeListener();
        test.properties().forEach(System::setProperty);
        try {
            launcher.execute(request.build(), listener);
        } finally {
            test.properties().keySet().forEach(System::clearProperty);
        }
        return listener.outcome();
    }

    static String encode(Object message) {
        try {
            return JSON.writeValueAsString(message);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    static <T> T decode(String line, Class<T> type) throws JsonProcessingException {
        return JSON.readValue(line, type);
    }
}
