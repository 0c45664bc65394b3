package io.pgbaton.lab.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** The XML reports that Maven's tests leave in the modules of a checkout. */
record SurefireReports(Path checkout) {

    void delete() {
        for (Path report : files()) {
            try {
                Files.delete(report);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot delete " + report, e);
            }
        }
    }

    Outcome read() {
        return files().stream().map(SurefireReports::read).reduce(Outcome.EMPTY, Outcome::plus);
    }

    private List<Path> files() {
        List<Path> reports = new ArrayList<>();
        for (String path : SourceFiles.list(checkout)) {
            Path directory = checkout.resolve(path).resolveSibling("target/surefire-reports");
            if (path.endsWith("pom.xml") && Files.isDirectory(directory)) {
                try (Stream<Path> files = Files.list(directory)) {
                    files.filter(file -> file.toString().endsWith(".xml")).forEach(reports::add);
                } catch (IOException e) {
                    throw new UncheckedIOException("cannot list " + directory, e);
                }
            }
        }
        return reports;
    }

    /** Counts the elements, because a report's own totals omit the tests of nested classes. */
    private static Outcome read(Path report) {
        try {
            Element suite =
                    DocumentBuilderFactory.newDefaultInstance()
                            .newDocumentBuilder()
                            .parse(report.toFile())
                            .getDocumentElement();
            NodeList tests = suite.getElementsByTagName("testcase");
            if (tests.getLength() == 0) {
                // Surefire reports neither the tests nor the reason in this case.
                return Outcome.skip(
                        simpleName(suite.getAttribute("name")),
                        "the class ran no test; see the assumptions in its @BeforeAll method");
            }
            Outcome outcome = Outcome.EMPTY;
            for (int i = 0; i < tests.getLength(); i++) {
                outcome = outcome.plus(outcome((Element) tests.item(i)));
            }
            return outcome;
        } catch (IOException | SAXException | ParserConfigurationException e) {
            return Outcome.failure(report.toString(), "the report cannot be read: " + e);
        }
    }

    private static Outcome outcome(Element test) {
        String className = simpleName(test.getAttribute("classname"));
        String method = test.getAttribute("name").replaceFirst("[(\\[{].*", "");
        String name = method.isEmpty() ? className : className + "#" + method;
        for (String tag : List.of("failure", "error")) {
            if (test.getElementsByTagName(tag).item(0) instanceof Element failure) {
                return Outcome.failure(name, failure.getTextContent());
            }
        }
        if (test.getElementsByTagName("skipped").item(0) instanceof Element skipped) {
            String reason = skipped.getAttribute("message") + skipped.getTextContent();
            return Outcome.skip(
                    name,
                    reason.replaceFirst("^[\\w.]+Exception: ", "")
                            .lines()
                            .findFirst()
                            .orElse("no reason given"));
        }
        return Outcome.PASSED;
    }

    private static String simpleName(String className) {
        return className.replaceFirst(".*\\.", "");
    }
}
