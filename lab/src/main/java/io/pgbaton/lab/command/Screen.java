package io.pgbaton.lab.command;

/** Prints a command's progress messages to standard output. Thread-safe. */
final class Screen {

    private Screen() {}

    static void print(String text) {
        System.out.println("pgbaton: " + text);
    }

    static void detail(String text) {
        System.out.println("         " + text);
    }

    /** Prints the output of another command unchanged. */
    static void show(String output) {
        output.lines().forEach(System.out::println);
    }
}
