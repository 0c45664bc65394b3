package io.pgbaton.gateway.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** Renders this version's documentation as HTML, so that alerts can link to their runbooks. */
public final class Manual {

    private static final Pattern NAME = Pattern.compile("([a-z]+/)*[A-Za-z0-9-]+\\.md");

    /** Matches a link that does not depend on the directory of its page. */
    private static final Pattern INDEPENDENT = Pattern.compile("#.*|\\w+:.*");

    private static final List<Extension> EXTENSIONS =
            List.of(TablesExtension.create(), HeadingAnchorExtension.create());

    /**
     * The HTML template. The stylesheet link is relative, so that it works under any path prefix
     * that a proxy adds.
     */
    private static final String PAGE =
            """
            <!doctype html>
            <html lang="en">
            <head>
              <meta charset="utf-8">
              <meta name="viewport" content="width=device-width, initial-scale=1">
              <meta name="color-scheme" content="light dark">
              <title>pgbaton: %s</title>
              <link rel="stylesheet" href="%spage.css">
            </head>
            <body class="manual">
            %s</body>
            </html>
            """;

    private Manual() {}

    /**
     * Renders a documentation page.
     *
     * @param name the path in docs/, such as {@code reference/alerts.md}, or a former name, such as
     *     {@code refusals.md}
     * @return empty if there is no such page
     */
    public static Optional<String> html(String name) {
        if (!NAME.matcher(name).matches()) {
            return Optional.empty();
        }
        String path =
                read("moved.properties")
                        .map(Manual::properties)
                        .orElseThrow()
                        .getProperty(name, name);
        // A page keeps its former address, so its links must be relative to that.
        String directory = path.equals(name) ? "" : path.substring(0, path.lastIndexOf('/') + 1);
        String root = "../".repeat(name.split("/", -1).length);
        return read(path)
                .map(text ->
                        PAGE.formatted(path.replace(".md", ""), root, render(text, directory)));
    }

    private static String render(String markdown, String directory) {
        Node page = Parser.builder().extensions(EXTENSIONS).build().parse(markdown);
        page.accept(
                new AbstractVisitor() {
                    @Override
                    public void visit(Link link) {
                        if (!INDEPENDENT.matcher(link.getDestination()).matches()) {
                            link.setDestination(directory + link.getDestination());
                        }
                    }
                });
        return HtmlRenderer.builder().extensions(EXTENSIONS).build().render(page);
    }

    private static Properties properties(String text) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties;
    }

    private static Optional<String> read(String path) {
        try (InputStream in = Manual.class.getResourceAsStream("/docs/" + path)) {
            return in == null
                    ? Optional.empty()
                    : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
