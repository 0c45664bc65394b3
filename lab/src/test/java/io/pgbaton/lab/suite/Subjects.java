package io.pgbaton.lab.suite;

import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The subjects of the long tests. They are listed in a file, so that {@code lab/scripts/test.sh}
 * can reject a wrong name before the build.
 *
 * @param descriptions what each subject covers, by its name
 */
record Subjects(SortedMap<String, String> descriptions) {

    static final String FILE = "lab/test-subjects.txt";

    static Subjects of(Path checkout) {
        SortedMap<String, String> descriptions = new TreeMap<>();
        for (String row : TextFiles.rows(TextFiles.read(checkout.resolve(FILE)))) {
            String[] columns = row.strip().split("\\s+", 2);
            descriptions.put(columns[0], columns[1]);
        }
        return new Subjects(descriptions);
    }
}
