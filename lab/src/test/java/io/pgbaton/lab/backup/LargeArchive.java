package io.pgbaton.lab.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Fills a repository with one-byte files that are named like WAL segments of timeline 1. */
final class LargeArchive {

    private static final int PER_DIRECTORY = 256;
    private static final int PREFIX = 16;
    private static final int NAME = 24;

    private LargeArchive() {}

    /**
     * Adds segments in the layout of an existing one. Most are hard links, which need no inodes.
     *
     * @return the last added file
     */
    static Path addBeside(Path example, int count) throws IOException {
        String file = example.getFileName().toString();
        Path parent = Objects.requireNonNull(example.getParent());
        boolean nested = parent.endsWith(file.substring(0, PREFIX));
        Path added = example;
        for (int i = 0; i < count; i++) {
            String prefix = "00000001%08X".formatted(1 + i / PER_DIRECTORY);
            Path directory = nested ? parent.resolveSibling(prefix) : parent;
            Path next =
                    directory.resolve(
                            "%s%08X%s".formatted(prefix, i % PER_DIRECTORY, file.substring(NAME)));
            if (i % PER_DIRECTORY == 0) {
                Files.setOwner(Files.createDirectories(directory), Files.getOwner(parent));
                added = Files.writeString(next, "x");
            } else {
                added = Files.createLink(next, added);
            }
        }
        return added;
    }
}
