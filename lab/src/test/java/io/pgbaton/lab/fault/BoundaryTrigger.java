package io.pgbaton.lab.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * A file through which a test requests a fault for the next coordinator that records a given
 * recovery phase or major upgrade state. A coordinator claims the file by renaming it, so the fault
 * affects exactly one process, once.
 *
 * @param directory the directory of the file, shared by the test and the coordinators
 */
public record BoundaryTrigger(Path directory) {

    /**
     * The coordinator that claimed the trigger.
     *
     * @param instance the coordinator's name
     * @param token the token of its term as decider
     */
    public record Victim(String instance, long token) {}

    /** Arms the trigger, replacing any previous one. */
    public void arm(Enum<?> phase, ProcessFault fault) {
        disarm();
        try {
            Files.createFile(armed(phase, fault));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes the trigger and the record of its victim. */
    public void disarm() {
        try (var files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the coordinator that has claimed the trigger since it was armed, if any. */
    public Optional<Victim> victim() {
        try (var files = Files.newDirectoryStream(directory, "hit,*")) {
            for (Path file : files) {
                String[] parts = file.getFileName().toString().split(",");
                return Optional.of(new Victim(parts[1], Long.parseLong(parts[2])));
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Claims the trigger atomically, and returns whether it was armed for this phase and fault. */
    boolean claim(Enum<?> phase, ProcessFault fault, Victim self) {
        Path mine = directory.resolve("hit," + self.instance() + "," + self.token());
        try {
            Files.move(armed(phase, fault), mine, StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path armed(Enum<?> phase, ProcessFault fault) {
        return directory.resolve(phase + "," + fault);
    }
}
