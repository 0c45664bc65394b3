package io.pgbaton.pools.adapter.file;

import io.pgbaton.pools.domain.HostEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file that the pools on this host have mounted as {@code /etc/hosts}: pgbaton's entries,
 * followed by a copy of the system's own file.
 *
 * @param system this host's {@code /etc/hosts}
 */
public record HostsFile(Path file, Path system) {
    private static final String HEADER =
            "# Written by the pool-configurator; changes are undone.\n";
    private static final String IDENTIFIED = "identified";
    private static final Pattern ENTRY =
            Pattern.compile("^(\\S+) (\\S+) # pgbaton: (identified|resolved)$", Pattern.MULTILINE);

    /** Returns whether this is the file from which the configurator itself resolves names. */
    public boolean isSystemFile() throws IOException {
        return Files.exists(file) && Files.exists(system) && Files.isSameFile(file, system);
    }

    /** Returns pgbaton's entries by name. */
    public Map<String, HostEntry> read() throws IOException {
        Map<String, HostEntry> entries = new TreeMap<>();
        Matcher line = ENTRY.matcher(text(file));
        while (line.find()) {
            HostEntry before = entries.get(line.group(2));
            List<String> addresses =
                    new ArrayList<>(before == null ? List.of() : before.addresses());
            addresses.add(line.group(1));
            entries.put(
                    line.group(2),
                    new HostEntry(line.group(2), addresses, line.group(3).equals(IDENTIFIED)));
        }
        return entries;
    }

    /**
     * Replaces the content, if it differs. A bind mount does not follow a rename, so the file is
     * overwritten in place, by one write that is padded to the old length.
     *
     * @return whether the content has changed
     */
    public boolean write(Collection<HostEntry> entries) throws IOException {
        String wanted = content(entries);
        String found = text(file);
        if (found.stripTrailing().equals(wanted.stripTrailing())) {
            return false;
        }
        boolean created = !Files.exists(file);
        try (FragmentLock _ = FragmentLock.take(file);
                FileChannel channel =
                        FileChannel.open(
                                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            String padding =
                    "\n".repeat(Math.toIntExact(Math.max(0, channel.size() - wanted.length())));
            ByteBuffer bytes = StandardCharsets.ISO_8859_1.encode(wanted + padding);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.truncate(wanted.length());
            channel.force(true);
        }
        if (created) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        }
        return true;
    }

    private String content(Collection<HostEntry> entries) throws IOException {
        StringBuilder text = new StringBuilder(HEADER);
        for (HostEntry entry : entries) {
            for (String address : entry.addresses()) {
                text.append(
                        "%s %s # pgbaton: %s\n"
                                .formatted(
                                        address,
                                        entry.name(),
                                        entry.identified() ? IDENTIFIED : "resolved"));
            }
        }
        text(system)
                .lines()
                .map(line -> withoutManagedNames(entries, line))
                .forEach(line -> text.append(line).append('\n'));
        return text.toString();
    }

    /**
     * Returns a line of the system's hosts file without the names that pgbaton manages, because
     * resolvers merge all lines for a name.
     */
    private static String withoutManagedNames(Collection<HostEntry> entries, String line) {
        List<String> words = Arrays.asList(line.replaceFirst("#.*", "").strip().split("\\s+"));
        List<String> kept =
                words.stream()
                        .filter(word ->
                                entries.stream()
                                        .noneMatch(entry -> entry.name().equalsIgnoreCase(word)))
                        .toList();
        if (kept.size() == words.size()) {
            return line;
        }
        return kept.size() > 1 ? String.join(" ", kept) : "";
    }

    private static String text(Path path) throws IOException {
        try {
            return Files.readString(path, StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException e) {
            return "";
        }
    }
}
