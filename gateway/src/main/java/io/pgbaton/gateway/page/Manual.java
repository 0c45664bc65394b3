package io.pgbaton.gateway.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** Renders this version's documentation as HTML, so that alerts can link to their runbooks. */
public final class Manual {

    private static final Pattern NAME = Pattern.compile("[A-Za-z-]+\\.md");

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
              <link rel="stylesheet" href="../page.css">
            </head>
            <body class="manual">
            %s</body>
            </html>
            """;

    private Manual() {}

    /**
     * Renders a documentation page.
     *
     * @param name the file name in docs/, for example {@code refusals.md}
     * @return empty if there is no such page
     */
    public static Optional<String> html(String name) {
        if (!NAME.matcher(name).matches()) {
            return Optional.empty();
        }
        try (InputStream in = Manual.class.getResourceAsStream("/docs/" + name)) {
            if (in == null) {
                return Optional.empty();
            }
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            String body =
                    HtmlRenderer.builder()
                            .extensions(EXTENSIONS)
                            .build()
                            .render(Parser.builder().extensions(EXTENSIONS).build().parse(text));
            return Optional.of(PAGE.formatted(name.replace(".md", ""), body));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
