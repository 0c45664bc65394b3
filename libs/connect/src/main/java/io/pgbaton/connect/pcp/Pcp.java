package io.pgbaton.connect.pcp;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec.Role;
import io.pgbaton.cluster.spec.PasswordFile;
import io.pgbaton.cluster.spec.UnusablePasswordFile;
import io.pgbaton.connect.pcp.PcpFailure.Kind;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A short PCP session with one pgpool-II, limited by a single deadline. pgpool acknowledges a
 * command as soon as it has registered it, so the caller must check whether the command took effect
 * (pgpool-II, src/pcp_con/pcp_worker.c). Calls block.
 */
public final class Pcp implements AutoCloseable {

    private static final int MAX_PACKETS = 10_000;

    /**
     * The number of {@code NodeInfo} fields required: host, port, status, quarantine, pg_status,
     * weight, role and pg_role.
     */
    private static final int NODE_PARTS = 8;

    /**
     * The positions of the fields in a backend's health check statistics: status, role, last status
     * change and last failed check.
     */
    private static final int STATUS_FIELD = 4;

    private static final int ROLE = 5;
    private static final int CHANGED_FIELD = 6;

    private static final int FAILED = 20;

    /** The value of {@code CON_DOWN} in pgpool's BACKEND_STATUS (libpcp_ext.h). */
    private static final String DOWN = "3";

    /** The value of {@code ROLE_PRIMARY} in pgpool's SERVER_ROLE (libpcp_ext.h). */
    private static final String PRIMARY = "2";

    /**
     * Matches a member's state in the JSON list of watchdog members. The responding member is
     * listed first (watchdog.c).
     */
    private static final Pattern STATE = Pattern.compile("\"StateName\"\\s*:\\s*\"([^\"]*)\"");

    private final NodeAddress address;
    private final PcpConnection connection;

    private Pcp(NodeAddress address, PcpConnection connection) {
        this.address = address;
        this.connection = connection;
    }

    /**
     * Connects to pgpool's PCP port and logs in.
     *
     * @param address the address at which PCP listens
     * @param user a user from pcp.conf
     * @param time the time limit for the whole session
     */
    public static Pcp open(NodeAddress address, Role user, Duration time) throws PcpFailure {
        String password = password(user);
        PcpConnection connection = new PcpConnection(address, time);
        try {
            Pcp pcp = new Pcp(address, connection);
            pcp.logIn(user.user(), password);
            return pcp;
        } catch (PcpFailure e) {
            connection.close();
            throw e;
        }
    }

    /**
     * Returns pgpool's settings, including its status for each backend. pgpool contacts no node to
     * answer this.
     */
    public PgpoolSettings settings() throws PcpFailure {
        Map<String, String> settings = new HashMap<>();
        for (List<String> item : items('B', "ProcessConfig")) {
            if (item.size() > 2) {
                settings.put(item.get(1), item.get(2));
            }
        }
        return new PgpoolSettings(settings);
    }

    /**
     * Returns the number of the backend that pgpool uses as the primary, or empty if it has none.
     * pgpool contacts every node before it responds, which takes seconds if one is down.
     */
    public OptionalInt primary() throws PcpFailure {
        List<List<String>> nodes = nodes(-1);
        return IntStream.range(0, nodes.size()).filter(i -> leads(nodes.get(i))).findFirst();
    }

    /**
     * Returns whether pgpool uses the given backend as the primary. pgpool contacts that node
     * before it responds.
     */
    public boolean usesAsPrimary(int backend) throws PcpFailure {
        return nodes(backend).stream().anyMatch(Pcp::leads);
    }

    /**
     * Returns the circumstances in which each detached backend was detached, by backend number.
     * pgpool writes log lines for each backend that is queried.
     *
     * @param backends the numbers of all backends
     * @param premature see {@link PgpoolSettings#detachesWithoutHealthCheck}
     */
    public Map<Integer, DetachInfo> detachments(Collection<Integer> backends, boolean premature)
            throws PcpFailure {
        Map<Integer, List<String>> gone = new HashMap<>();
        LocalDateTime routedAt = LocalDateTime.MIN;
        boolean sure = false;
        for (int backend : backends) {
            List<String> checks = checks(backend);
            LocalDateTime changed = time(checks.get(CHANGED_FIELD)).orElseThrow(this::garbled);
            boolean used =
                    checks.get(STATUS_FIELD).equals("up")
                            || checks.get(STATUS_FIELD).equals("waiting");
            boolean primary = checks.get(ROLE).equals("primary");
            if (!used) {
                gone.put(backend, checks);
            } else if (primary || !sure && changed.isAfter(routedAt)) {
                routedAt = changed;
                sure |= primary;
            }
        }
        Map<Integer, DetachInfo> departures = new HashMap<>();
        for (Map.Entry<Integer, List<String>> node : gone.entrySet()) {
            LocalDateTime at = time(node.getValue().get(CHANGED_FIELD)).orElseThrow(this::garbled);
            LocalDateTime failed = time(node.getValue().get(FAILED)).orElse(null);
            departures.put(node.getKey(), new DetachInfo(at, failed, routedAt, premature));
        }
        return departures;
    }

    /**
     * Returns whether another member is the leader of this pgpool's watchdog. pgpool rejects the
     * request if it has no watchdog.
     */
    public boolean isWatchdogStandby() throws PcpFailure {
        Matcher state = STATE.matcher(String.join("", ask('W', "-1").texts()));
        if (!state.find()) {
            throw garbled();
        }
        return state.group(1).equals("STANDBY");
    }

    /** Attaches a backend again, which makes pgpool search for the primary again. */
    public void attach(int backend) throws PcpFailure {
        ask('C', String.valueOf(backend));
    }

    /** Makes pgpool-II stop using a node, which ends the sessions that use it. */
    public void detach(int backend) throws PcpFailure {
        ask('D', String.valueOf(backend));
    }

    /**
     * Makes pgpool use a backend as the primary, without promoting anything. pgpool closes all
     * sessions, and uses no other backend until that backend is attached again.
     */
    public void setPrimary(int backend) throws PcpFailure {
        ask('J', backend + " ", "n");
    }

    /**
     * Sends the termination message, because pgpool reports a session that ends without it, and
     * closes the connection.
     */
    @Override
    public void close() {
        try {
            connection.send(Frame.request('X'));
        } catch (PcpFailure e) {
            // The connection is already closed.
        }
        connection.close();
    }

    private void logIn(String user, String password) throws PcpFailure {
        Frame salt = ask('M');
        if (salt.payload().length < Integer.BYTES) {
            throw garbled();
        }
        String secret = md5(bytes(md5(bytes(md5(bytes(password))), bytes(user))), salt.payload());
        try {
            ask('R', user, secret);
        } catch (PcpFailure e) {
            if (e.kind() != Kind.REFUSED) {
                throw e;
            }
            throw new PcpFailure(
                    Kind.REJECTED,
                    "PCP of %s does not take the password of %s; write the line %s:MD5 into its pcp.conf, with what pg_md5 prints of the password"
                            .formatted(address, user, user),
                    e);
        }
    }

    /**
     * Returns the {@code NodeInfo} of one backend, or of all for -1. The full list also has an
     * entry for each number that pgpool.conf skips.
     */
    private List<List<String>> nodes(int backend) throws PcpFailure {
        List<List<String>> nodes = items('I', "NodeInfo", String.valueOf(backend));
        if (nodes.stream().anyMatch(node -> node.size() <= NODE_PARTS)) {
            throw new PcpFailure(
                    Kind.GARBLED, address + " runs a pgpool-II version older than 4.3; upgrade it");
        }
        return nodes;
    }

    private static boolean leads(List<String> node) {
        return !node.get(3).equals(DOWN) && node.get(7).equals(PRIMARY);
    }

    private List<String> checks(int backend) throws PcpFailure {
        List<String> checks = ask('H', String.valueOf(backend)).texts();
        if (checks.size() <= FAILED) {
            throw garbled();
        }
        return checks;
    }

    /**
     * Parses a time in pgpool's clock and time zone. Returns empty for an empty text, which means
     * "never".
     */
    private Optional<LocalDateTime> time(String text) throws PcpFailure {
        try {
            return text.isEmpty()
                    ? Optional.empty()
                    : Optional.of(LocalDateTime.parse(text.replace(' ', 'T')));
        } catch (DateTimeParseException e) {
            throw garbled();
        }
    }

    private List<List<String>> items(char type, String name, String... texts) throws PcpFailure {
        List<List<String>> items = new ArrayList<>();
        Frame frame = ask(type, texts);
        for (int i = 0; i < MAX_PACKETS; i++) {
            List<String> parts = frame.texts();
            String first = parts.isEmpty() ? "" : parts.getFirst();
            if (first.equals("CommandComplete")) {
                return items;
            }
            if (first.equals(name)) {
                items.add(parts);
            }
            frame = readResponse(type);
        }
        throw garbled();
    }

    private Frame ask(char type, String... texts) throws PcpFailure {
        connection.send(Frame.request(type, texts));
        return readResponse(type);
    }

    /**
     * Reads the response to a request. Its type is the request's letter in lowercase, except that J
     * is answered like D.
     */
    private Frame readResponse(char request) throws PcpFailure {
        Frame frame = connection.receive();
        if (frame.type() == 'E') {
            throw new PcpFailure(
                    Kind.REFUSED, "pgpool at " + address + " returned an error: " + frame.error());
        }
        if (frame.type() != Character.toLowerCase(request == 'J' ? 'D' : request)) {
            throw garbled();
        }
        return frame;
    }

    private PcpFailure garbled() {
        return new PcpFailure(
                Kind.GARBLED,
                address
                        + " sent an invalid PCP response; check that the pool's admin address uses pcp_port from pgpool.conf");
    }

    private static String password(Role user) throws PcpFailure {
        try {
            return PasswordFile.read(user.passwordFile());
        } catch (UnusablePasswordFile e) {
            throw new PcpFailure(
                    Kind.REJECTED, "no password for " + user.user() + ": " + e.getMessage(), e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String md5(byte[]... parts) {
        try {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            for (byte[] part : parts) {
                all.writeBytes(part);
            }
            return HexFormat.of().formatHex(digest.digest(all.toByteArray()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(
                    "this JVM does not support MD5, which PCP authentication requires", e);
        }
    }
}
