package io.pgbaton.cluster.spec;

import java.util.regex.Pattern;

/**
 * Replaces the look-alike characters that word processors, chat programs and web pages introduce
 * with the ASCII characters that YAML needs. Line numbers are preserved.
 */
final class Typography {

    private static final Pattern BLANK = Pattern.compile("(?U)[\\p{Zs}&&[^ ]]");

    /**
     * Matches a tab after the indentation. A tab within the indentation is left alone, because its
     * width is ambiguous.
     */
    private static final Pattern TAB = Pattern.compile("(?m)(^[ \\t]++)|\\t");

    /** Matches invisible characters, such as zero-width spaces and soft hyphens. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cf}]");

    /** The typographic single and double quotation marks of several languages. */
    private static final String MARKS =
            "\u201c\u201d\u201e\u201f\u00ab\u00bb\u2018\u2019\u201a\u201b";

    /** Matches a value that is enclosed in typographic quotation marks. */
    private static final Pattern QUOTED =
            Pattern.compile(
                    "(?m)(?<=[:,\\[{-][ ]{0,9})[%1$s]([^%1$s\"\\\\\\n]*)[%1$s](?=[ ]*([,\\]}#\\r]|$))"
                            .formatted(MARKS));

    /** Matches an unquoted IPv6 address with a port, which YAML would parse as a list. */
    private static final Pattern UNQUOTED_IPV6 =
            Pattern.compile("(:[ ]{1,9})(\\[[0-9A-Fa-f:.]{2,45}]:[0-9]{1,5})(?![^\\s,}])");

    /** Matches a typographic dash at the start of a list item. */
    private static final Pattern DASH = Pattern.compile("(?m)^([ ]*)[\u2010-\u2015\u2212](?=[ ])");

    /** Matches a Markdown code fence, which is often copied along with the text. */
    private static final Pattern FENCE = Pattern.compile("(?m)^```.*$");

    private Typography() {}

    static String plain(String yaml) {
        if (yaml.length() > ClusterSpecReader.MAX_LENGTH) {
            return yaml;
        }
        String spaced =
                BLANK.matcher(INVISIBLE.matcher(FENCE.matcher(yaml).replaceAll("")).replaceAll(""))
                        .replaceAll(" ");
        String untabbed = TAB.matcher(spaced).replaceAll(tab -> tab.group(1) == null ? " " : "$1");
        String quoted = QUOTED.matcher(untabbed).replaceAll("\"$1\"");
        return DASH.matcher(UNQUOTED_IPV6.matcher(quoted).replaceAll("$1\"$2\"")).replaceAll("$1-");
    }
}
