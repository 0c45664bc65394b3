package io.pgbaton.cluster.spec;

import io.pgbaton.cluster.text.UserFile;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads a file whose first line, untrimmed, is a password. The file is read on every call, so that
 * a rotated secret is picked up. Error messages never include any of its content.
 */
public final class PasswordFile {

    private static final long MAX_BYTES = 4096;

    /** Matches a line of {@code .pgpass}, or of {@code .pcppass}, which has no database field. */
    private static final Pattern WITH_HOST =
            Pattern.compile("[A-Za-z0-9.*/_-]+:([0-9]{1,5}|\\*):([^:]+:){1,2}[^:]+");

    private static final Set<PosixFilePermission> OTHERS =
            EnumSet.of(
                    PosixFilePermission.GROUP_READ,
                    PosixFilePermission.GROUP_WRITE,
                    PosixFilePermission.OTHERS_READ,
                    PosixFilePermission.OTHERS_WRITE);

    private PasswordFile() {}

    /**
     * Reads the password. Symbolic links are followed, because mounted secrets use them.
     *
     * @throws UnusablePasswordFile if the file is missing, unreadable, empty, or accessible to
     *     group or others
     */
    public static String read(Path file) {
        return read(file, "password");
    }

    /**
     * Reads a secret other than a password, with the same checks as {@link #read(Path)}.
     *
     * @param what the name of the secret in messages
     */
    public static String read(Path file, String what) {
        try {
            if (!Files.exists(file)) {
                throw new UnusablePasswordFile(
                        file, "does not exist; put the " + what + " in this file, with mode 0600");
            }
            if (!Files.isRegularFile(file)) {
                throw new UnusablePasswordFile(
                        file, "is not a regular file; put the " + what + " in a file");
            }
            Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
            if (mode.stream().anyMatch(OTHERS::contains)
                    && !isRootOwnedGroupReadable(Files.getAttribute(file, "unix:uid"), mode)) {
                throw new UnusablePasswordFile(
                        file,
                        "has group or world access ("
                                + PosixFilePermissions.toString(mode)
                                + "); run: chmod 0600 "
                                + file);
            }
            if (Files.size(file) > MAX_BYTES) {
                throw new UnusablePasswordFile(
                        file, "is too large to contain only the " + what + "; check the path");
            }
            String password = firstLine(UserFile.read(file));
            if (password.isEmpty()) {
                throw new UnusablePasswordFile(
                        file, "is empty; put the " + what + " in its first line");
            }
            if (WITH_HOST.matcher(password).matches()) {
                throw new UnusablePasswordFile(
                        file,
                        "is in .pgpass format, with a host and user before the "
                                + what
                                + "; use a file that contains the "
                                + what
                                + " alone");
            }
            return password;
        } catch (NoSuchFileException e) {
            throw new UnusablePasswordFile(
                    file, "does not exist; put the " + what + " in this file, with mode 0600");
        } catch (CharacterCodingException e) {
            throw new UnusablePasswordFile(file, "is not UTF-8 text; save it as UTF-8");
        } catch (IOException e) {
            throw new UnusablePasswordFile(
                    file,
                    "cannot be read ("
                            + e.getClass().getSimpleName()
                            + "); check its owner and the permissions of its parent directories");
        }
    }

    /**
     * Returns whether a file is owned by root and grants no other access than read access for its
     * group. Kubernetes mounts secrets this way for non-root containers, and libpq accepts such key
     * files too.
     */
    static boolean isRootOwnedGroupReadable(Object owner, Set<PosixFilePermission> mode) {
        return owner.equals(0)
                && mode.stream()
                        .filter(OTHERS::contains)
                        .allMatch(PosixFilePermission.GROUP_READ::equals);
    }

    private static String firstLine(String text) {
        int end = text.indexOf('\n');
        String line = end < 0 ? text : text.substring(0, end);
        return line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
    }
}
