package io.pgbaton.lab.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the files of a checkout that its {@code .gitignore} does not exclude. Git is not used,
 * because a container may lack it.
 */
final class SourceFiles {

    private SourceFiles() {}

    /** Returns the sorted paths, relative to the checkout. */
    static List<String> list(Path checkout) {
        List<PathMatcher> ignored = ignored(checkout);
        List<String> paths = new ArrayList<>();
        try {
            Files.walkFileTree(
                    checkout,
                    new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult preVisitDirectory(
                                Path directory, BasicFileAttributes attributes) {
                            return isIgnored(directory)
                                    ? FileVisitResult.SKIP_SUBTREE
                                    : FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFile(
                                Path file, BasicFileAttributes attributes) {
                            if (!isIgnored(file)) {
                                paths.add(checkout.relativize(file).toString());
                            }
                            return FileVisitResult.CONTINUE;
                        }

                        private boolean isIgnored(Path path) {
                            Path relative = checkout.relativize(path);
                            return ignored.stream().anyMatch(glob -> glob.matches(relative));
                        }
                    });
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list the files of " + checkout, e);
        }
        return paths.stream().sorted().toList();
    }

    private static List<PathMatcher> ignored(Path checkout) {
        List<String> rows = TextFiles.rows(TextFiles.read(checkout.resolve(".gitignore")));
        return Stream.concat(Stream.of(".git"), rows.stream())
                .map(row -> row.strip().replaceFirst("/$", ""))
                .map(glob -> checkout.getFileSystem().getPathMatcher("glob:{,**/}" + glob))
                .toList();
    }
}
