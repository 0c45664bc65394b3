package io.pgbaton.operations.apply;

import java.util.List;

/**
 * The result of contacting the servers that a changed cluster file names.
 *
 * @param objections reasons to refuse the file
 * @param notes what the operator should know if the file is stored
 * @param unchecked the nodes with a changed address that could not be checked from this host
 * @param trust the part of the operator's override that is needed
 */
public record ServerReport(
        List<String> objections, List<String> notes, List<String> unchecked, Trust trust) {

    /** The report for a file that changes no address and no login. */
    public static final ServerReport NONE =
            new ServerReport(List.of(), List.of(), List.of(), Trust.NONE);
}
