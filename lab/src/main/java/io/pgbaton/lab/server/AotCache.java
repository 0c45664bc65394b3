package io.pgbaton.lab.server;

import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.RunFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A JVM's ahead-of-time (AOT) cache from a training run (JEP 483, 514), which halves the CPU time
 * of later starts. The JVM checks that a cache matches its class path, and ignores it otherwise.
 *
 * @param file the cache file, created when a recording JVM exits cleanly
 * @param recording the file to which this run's recording JVM writes
 */
public record AotCache(Path file, Path recording) {
    private static final Path DIRECTORY = RunFolder.DATA.resolve("aot");

    /**
     * Returns the cache for a program.
     *
     * @param name the program's name
     * @param jars the directories of its class path; changing any jar selects a new cache
     */
    static AotCache of(String name, List<Path> jars, RunFolder run) {
        // Each checkout has its own directory, in which a new build's cache replaces the previous
        // one.
        return in(DIRECTORY.resolve(Integer.toHexString(jars.hashCode())), name, jars, run);
    }

    /**
     * Returns the cache in a directory that holds no other cache, because {@link #install} deletes
     * all other files there.
     */
    static AotCache in(Path directory, String name, List<Path> jars, RunFolder run) {
        int key = jars.stream().mapToInt(AotCache::fingerprint).reduce(17, (a, b) -> 31 * a + b);
        String stem = name + "-" + Integer.toHexString(key);
        return new AotCache(
                directory.resolve(stem + ".aot"),
                directory.resolve(stem + "." + run.name() + ".new"));
    }

    boolean ready() {
        return Files.exists(file);
    }

    /**
     * Returns the JVM options that use the cache if it exists, or otherwise record it if {@code
     * trains} is true.
     */
    List<String> options(boolean trains) {
        if (ready()) {
            return List.of("-XX:AOTCache=" + file, "-Xlog:aot=off", "-Xlog:cds=off");
        }
        if (!trains) {
            return List.of();
        }
        try {
            Files.createDirectories(file.getParent());
        } catch (IOException e) {
            throw new LabFailure("cannot create " + file.getParent(), "Is the disk full?", e);
        }
        return List.of("-XX:AOTCacheOutput=" + recording, "-Xlog:aot=off", "-Xlog:cds=off");
    }

    /** Installs the recording of a JVM that has exited as the cache, if there is a recording. */
    void install() {
        try {
            Files.move(recording, file);
            remove(file.resolveSibling("."), path -> !path.normalize().equals(file));
        } catch (NoSuchFileException e) {
            // The JVM did not exit cleanly; the next run records again.
        } catch (IOException e) {
            throw new LabFailure("cannot save " + file, "Is the disk full?", e);
        }
    }

    /** Deletes a run's incomplete recordings. */
    public static void deleteIncomplete(RunFolder run) {
        remove(
                DIRECTORY,
                path -> path.getFileName().toString().contains("." + run.name() + ".new"));
    }

    private static void remove(Path directory, Predicate<Path> which) {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path path : files.filter(Files::isRegularFile).filter(which).toList()) {
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int fingerprint(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(path -> path.toString().endsWith(".jar"))
                    .sorted()
                    .mapToInt(AotCache::fingerprintOfJar)
                    .reduce(directory.hashCode(), (a, b) -> 31 * a + b);
        } catch (NoSuchFileException e) {
            throw new LabFailure(
                    directory + " is missing: that module is not built",
                    "Run: ./pgbaton mvn -Dquick package",
                    e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int fingerprintOfJar(Path jar) {
        try {
            return jar.toString().hashCode()
                    ^ Files.getLastModifiedTime(jar).hashCode()
                    ^ Long.hashCode(Files.size(jar));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
