package io.pgbaton.cli.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.operations.audit.OperationType;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Removes secrets from a support bundle. etcd and Kafka hold no passwords of pgbaton's own, but
 * users may write theirs into the commands, parameters and options of a cluster file. The rules go
 * by where such text can appear, not by its value, because past cluster files are unknown.
 */
final class Redaction {

    private static final TextNode HIDDEN = TextNode.valueOf("(hidden)");

    /** A number with an optional unit, or a Boolean. */
    private static final Pattern HARMLESS_VALUE =
            Pattern.compile("(?i)-?[0-9.]+ ?([kMGT]?B|[um]?s|min|h|d)?|on|off|true|false");

    /** Texts that quote something: each pattern's first group is kept, and the rest is hidden. */
    private static final List<Pattern> QUOTATIONS =
            List.of(
                    Pattern.compile("(?s)(exited with status \\d+: ).*"),
                    Pattern.compile("(?s)(cannot be parsed by this version: ).*"),
                    Pattern.compile(
                            "(?i)((?:password|passphrase|secret|token|key)\\s*=\\s*)(?:'[^']*'|\"[^\"]*\"|\\S+)"),
                    Pattern.compile("(://)[^/@\\s]+(?=@)"));

    private Redaction() {}

    static JsonNode of(SupportBundle bundle) {
        return redact("", Json.mapper().valueToTree(bundle));
    }

    private static JsonNode redact(String field, JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.properties()
                    .forEach(entry ->
                            entry.setValue(
                                    isSecret(field, object, entry.getKey())
                                            ? HIDDEN
                                            : redact(entry.getKey(), entry.getValue())));
        } else if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, field.equals("command") && i > 0 ? HIDDEN : redact("", array.get(i)));
            }
        } else if (node.isTextual()) {
            String text = node.asText();
            for (Pattern quotation : QUOTATIONS) {
                text = quotation.matcher(text).replaceAll("$1" + HIDDEN.asText());
            }
            return TextNode.valueOf(text);
        }
        return node;
    }

    /**
     * Returns whether a field is hidden entirely.
     *
     * @param owner the name of the field whose value the object is
     */
    private static boolean isSecret(String owner, ObjectNode object, String field) {
        JsonNode value = object.get(field);
        return switch (owner) {
            // The parameters of extensions and applications have a dot in their name.
            case "parameters", "declared" ->
                    value.isTextual()
                            && (field.contains(".")
                                    || !HARMLESS_VALUE.matcher(value.asText()).matches());
            case "drift" -> true;
            case "options" -> field.equals("options");
            default ->
                    switch (field) {
                        case "text" ->
                                object.path("alert")
                                        .asText()
                                        .equals(AlertKind.PARAMETER_DRIFT.label());
                        // These list the old and new values of a cluster file.
                        case "summary", "detail" ->
                                List.of(
                                                object.path("type").asText(),
                                                object.path("operation").asText())
                                        .contains(OperationType.APPLY.label());
                        default -> false;
                    };
        };
    }
}
