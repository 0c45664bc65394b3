package io.pgbaton.lab.suite;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the tests that use a test fixture, from the imports and class names in their sources.
 *
 * @param sources the text of each test class, by its qualified name
 */
record UsedClasses(Map<String, String> sources) {

    private static final String ROOT = "/src/test/java/";

    static UsedClasses of(Path checkout) {
        return new UsedClasses(
                SourceFiles.list(checkout).stream()
                        .filter(UsedClasses::isTestSource)
                        .collect(
                                toMap(
                                        UsedClasses::className,
                                        path -> TextFiles.read(checkout.resolve(path)),
                                        String::concat)));
    }

    static boolean isTestSource(String path) {
        return path.contains(ROOT) && path.endsWith(".java");
    }

    /** Returns the test classes in these files, and those that use them directly or indirectly. */
    Set<String> usersOf(Set<String> paths) {
        Set<String> found =
                new HashSet<>(
                        paths.stream()
                                .filter(UsedClasses::isTestSource)
                                .map(UsedClasses::className)
                                .collect(toSet()));
        Deque<String> open = new ArrayDeque<>(found);
        while (!open.isEmpty()) {
            String used = open.remove();
            sources.forEach((user, text) -> {
                if (!found.contains(user) && uses(user, text, used)) {
                    found.add(user);
                    open.add(user);
                }
            });
        }
        return found;
    }

    private static boolean uses(String user, String text, String used) {
        String inPackage = packageOf(used);
        String name = packageOf(user).equals(inPackage) ? used.substring(inPackage.length()) : used;
        return text.contains(name)
                && Pattern.compile("\\b" + Pattern.quote(name) + "\\b").matcher(text).find();
    }

    /** Returns the package of a class, with the final dot. */
    private static String packageOf(String className) {
        return className.substring(0, className.lastIndexOf('.') + 1);
    }

    private static String className(String path) {
        return path.substring(path.indexOf(ROOT) + ROOT.length(), path.lastIndexOf('.'))
                .replace('/', '.');
    }
}
