package io.pgbaton.cluster.spec;

import java.util.regex.Pattern;

/**
 * Puts YAML's own characters in the place of those that word processors, chats and web pages make
 * of them: they look the same, and mean nothing to YAML. No line moves.
 */
final class Typography {

    private static final Pattern BLANK = Pattern.compile("(?U)[\\p{Zs}&&[^ ]]");

    /** A tab after the indentation. One in the indentation has no certain width, and stays. */
    private static final Pattern TAB = Pattern.compile("(?m)(^[ \\t]++)|\\t");

    /** Zero-width and soft: nobody sees them. */
    private static final Pattern UNSEEN = Pattern.compile("[\\p{Cf}]");

    /** Those of several languages, single and double. */
    private static final String MARKS =
            "\u201c\u201d\u201e\u201f\u00ab\u00bb\u2018\u2019\u201a\u201b";

    /** At the beginning and at the end of a value. */
    private static final Pattern QUOTED =
            Pattern.compile(
                    "(?m)(?<=[:,\\[{-][ ]{0,9})[%1$s]([^%1$s\"\\\\\\n]*)[%1$s](?=[ ]*([,\\]}#\\r]|$))"
                            .formatted(MARKS));

    /** An IPv6 address with a port, which YAML takes for a list. */
    private static final Pattern SIX =
            Pattern.compile("(:[ ]{1,9})(\\[[0-9A-Fa-f:.]{2,45}]:[0-9]{1,5})(?![^\\s,}])");

    /** An item of a list. */
    private static final Pattern DASH = Pattern.compile("(?m)^([ ]*)[\u2010-\u2015\u2212](?=[ ])");

    /** What stands around a text in Markdown, and is copied with it. */
    private static final Pattern FENCE = Pattern.compile("(?m)^```.*$");

    private Typography() {}

    static String plain(String yaml) {
        if (yaml.length() > ClusterSpecReader.LONGEST) {
            return yaml;
        }
        String spaced =
                BLANK.matcher(UNSEEN.matcher(FENCE.matcher(yaml).replaceAll("")).replaceAll(""))
                        .replaceAll(" ");
        String untabbed = TAB.matcher(spaced).replaceAll(tab -> tab.group(1) == null ? " " : "$1");
        String quoted = QUOTED.matcher(untabbed).replaceAll("\"$1\"");
        return DASH.matcher(SIX.matcher(quoted).replaceAll("$1\"$2\"")).replaceAll("$1-");
    }
}
