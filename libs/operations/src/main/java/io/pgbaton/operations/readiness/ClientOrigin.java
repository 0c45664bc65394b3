package io.pgbaton.operations.readiness;

import io.pgbaton.operations.readiness.HbaRules.Match;
import io.pgbaton.operations.readiness.HbaRules.Rule;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The place from which a client connects, at the level of detail that {@code pg_hba.conf}
 * distinguishes.
 */
sealed interface ClientOrigin {

    /** Returns whether the address of a {@code pg_hba.conf} line matches this origin. */
    Match matchAgainst(Rule rule);

    /** Returns whether this origin is the server's own host. */
    boolean isLocal();

    /** A Unix socket. */
    record Socket() implements ClientOrigin {
        @Override
        public Match matchAgainst(Rule rule) {
            return rule.address() == null ? Match.YES : Match.NO;
        }

        @Override
        public boolean isLocal() {
            return true;
        }
    }

    /** An IP address. */
    record Ip(InetAddress address) implements ClientOrigin {
        @Override
        public Match matchAgainst(Rule rule) {
            if ("samehost".equals(rule.address())) {
                return isLocal() ? Match.YES : Match.NO;
            }
            return rule.from(address);
        }

        @Override
        public boolean isLocal() {
            return address.isLoopbackAddress();
        }
    }

    /** A host name, {@code samenet} or {@code samehost}, which only the server can resolve. */
    record Named(String name) implements ClientOrigin {
        @Override
        public Match matchAgainst(Rule rule) {
            String address = rule.address();
            String netmask = rule.netmask();
            if (address == null) {
                return Match.NO;
            }
            if (address.equalsIgnoreCase(name)
                    || address.equals(HbaRules.ALL)
                    || "0.0.0.0".equals(netmask)) {
                return Match.YES;
            }
            boolean local =
                    netmask == null
                            ? address.equals("samehost")
                            : InetAddress.ofLiteral(address).isLoopbackAddress();
            return local && !isLocal() ? Match.NO : Match.MAYBE;
        }

        @Override
        public boolean isLocal() {
            return name.equals("samehost") || name.equals("localhost");
        }
    }

    /**
     * Returns one origin for each address range that the given lines treat alike. Each range begins
     * at a line's network or just after it.
     */
    static Set<ClientOrigin> representativesOf(List<Rule> rules) {
        Set<ClientOrigin> origins = new LinkedHashSet<>();
        for (Rule rule : rules) {
            String address = rule.address();
            String netmask = rule.netmask();
            if (address == null) {
                origins.add(new Socket());
            } else if (address.equals(HbaRules.ALL)) {
                origins.add(new Ip(InetAddress.ofLiteral("0.0.0.0")));
            } else if (netmask == null) {
                origins.add(new Named(address));
            } else {
                byte[] mask = InetAddress.ofLiteral(netmask).getAddress();
                byte[] first = InetAddress.ofLiteral(address).getAddress();
                if (first.length == mask.length) {
                    origins.addAll(bounds(first, mask));
                }
            }
        }
        return origins;
    }

    private static List<Ip> bounds(byte[] address, byte[] mask) {
        byte[] first = new byte[address.length];
        byte[] after = new byte[address.length];
        int carry = 1;
        for (int i = address.length - 1; i >= 0; i--) {
            first[i] = (byte) (address[i] & mask[i]);
            int next = ((address[i] | ~mask[i]) & 0xff) + carry;
            after[i] = (byte) next;
            carry = next >> Byte.SIZE;
        }
        try {
            return List.of(
                    new Ip(InetAddress.getByAddress(first)),
                    new Ip(InetAddress.getByAddress(after)));
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(
                    "invalid IP address length: " + address.length + " bytes", e);
        }
    }
}
