package io.pgbaton.cluster.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Extracts the code blocks and commands that the documentation asks users to type, from the README,
 * CONTRIBUTING, docs/ and the Ansible collection's README.
 */
public final class ManualPages {

    /** The root of the checkout. A module's tests run one or two levels below it. */
    private static final Path ROOT = Path.of(Files.exists(Path.of("../mvnw")) ? ".." : "../..");

    private static final Pattern FENCE = Pattern.compile("(?ms)^( *)```(\\w+)\\n(.*?)^ *```$");

    private static final Pattern INLINE = Pattern.compile("`((?:\\./)?pgbaton [^`]+)`");

    /** Matches a pgbaton command at a position where a shell or systemd starts a command. */
    private static final Pattern COMMAND =
            Pattern.compile(
                    "(?:^|[|;&] *|\\bssh \\S+ |^ExecStartPre=/usr/bin/)(?:\\w+=\\S+ )*((?:\\./)?pgbaton(?: [^|;&]*)?)$?");

    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|'([^']*)'|\\S+");

    private ManualPages() {}

    /**
     * A code block in the documentation.
     *
     * @param where the page and line number
     * @param language the language given on the page, for example {@code yaml}
     */
    public record Block(String page, String where, String language, String text) {}

    /**
     * A pgbaton command line in the documentation.
     *
     * @param words the arguments, without the leading {@code pgbaton} or {@code ./pgbaton}
     * @param script whether the command calls the {@code ./pgbaton} script of a source checkout
     * @param whole whether the command is in a code block, and must work as written; a command
     *     within a sentence may be incomplete
     */
    public record Command(String where, List<String> words, boolean script, boolean whole) {

        @Override
        public String toString() {
            return where + ": " + String.join(" ", words);
        }
    }

    /** Returns all code blocks that declare a language, page by page. */
    public static List<Block> blocks() {
        List<Block> blocks = new ArrayList<>();
        for (Path page : pages()) {
            String text = read(page);
            Matcher fence = FENCE.matcher(text);
            while (fence.find()) {
                blocks.add(
                        new Block(
                                name(page),
                                where(page, text, fence.start(3)),
                                fence.group(2),
                                fence.group(3).replaceAll("(?m)^" + fence.group(1), "")));
            }
        }
        return blocks;
    }

    /** Returns all pgbaton command lines, from both code blocks and sentences. */
    public static List<Command> commands() {
        List<Command> commands = new ArrayList<>();
        for (Block block : blocks()) {
            if (block.language().equals("sh") || block.language().equals("ini")) {
                block.text()
                        .replace("\\\n", " ")
                        .lines()
                        .forEach(line -> commands.addAll(commandsIn(block.where(), line)));
            }
        }
        for (Path page : pages()) {
            String text = read(page);
            Matcher inline = INLINE.matcher(text);
            while (inline.find()) {
                String line = inline.group(1).replaceAll("[\\[\\]]", "");
                commands.add(command(where(page, text, inline.start()), line, false));
            }
        }
        return commands;
    }

    /** Returns the pgbaton commands in one line of a shell script. */
    public static List<Command> commandsIn(String where, String line) {
        List<Command> commands = new ArrayList<>();
        String typed =
                line.strip()
                        .replaceAll("(^| +)#.*", "")
                        .replaceAll("\\$\\([^)]*\\)", "x")
                        .replaceAll("^source <\\((.*)\\)$", "$1");
        Matcher command = COMMAND.matcher(typed);
        while (command.find()) {
            commands.add(command(where, command.group(1), true));
        }
        return commands;
    }

    private static Command command(String where, String line, boolean whole) {
        List<String> words = new ArrayList<>();
        Matcher word = WORD.matcher(line.replaceAll(" [<>]+ *\\S+", ""));
        while (word.find()) {
            words.add(
                    word.group(1) != null
                            ? word.group(1)
                            : word.group(2) != null ? word.group(2) : word.group());
        }
        boolean script = words.removeFirst().startsWith("./");
        return new Command(where, List.copyOf(words), script, whole);
    }

    private static List<Path> pages() {
        try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
            return Stream.concat(
                            Stream.of("README.md", "CONTRIBUTING.md", "ansible/README.md")
                                    .map(ROOT::resolve),
                            docs.filter(page -> page.toString().endsWith(".md"))
                                    .filter(page -> !name(page).contains("/decisions/"))
                                    .sorted())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String name(Path page) {
        return ROOT.relativize(page).toString();
    }

    private static String where(Path page, String text, int at) {
        return name(page) + ":" + (text.substring(0, at).lines().count() + 1);
    }

    private static String read(Path page) {
        try {
            return Files.readString(page);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
