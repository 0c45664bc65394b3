package io.pgbaton.check;

import java.util.Collection;
import java.util.List;

/** Formats lists, counts and sizes for use in messages. */
public final class Words {

    private Words() {}

    /** Joins names as in {@code a, b or c}, with the given conjunction before the last one. */
    static String list(Collection<String> names, String last) {
        List<String> all = List.copyOf(names);
        return all.size() < 2
                ? String.join("", all)
                : String.join(", ", all.subList(0, all.size() - 1))
                        + " "
                        + last
                        + " "
                        + all.getLast();
    }

    static List<String> names(Collection<Server> servers) {
        return servers.stream().map(Server::name).toList();
    }

    static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
