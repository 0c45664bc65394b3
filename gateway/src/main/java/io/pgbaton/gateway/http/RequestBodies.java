package io.pgbaton.gateway.http;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.gateway.problem.Problem;
import io.pgbaton.operations.requests.OperationRequest;
import java.io.IOException;
import java.util.stream.Collectors;

/**
 * Parses the bodies of operations strictly, because an ignored field such as a misspelled {@code
 * dryRun} could start a real operation.
 */
final class RequestBodies {

    private static final int MAX_TEXT = 1000;

    private static final ObjectReader STRICT =
            Json.mapper()
                    .reader()
                    .with(
                            DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                            DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .without(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                    .with(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);

    private RequestBodies() {}

    /**
     * Parses a body. An empty one selects all defaults.
     *
     * @throws Problem with status 400 if the body is invalid
     */
    static <T extends OperationRequest> T parse(byte[] body, Class<T> type) {
        try {
            // Jackson detects UTF-16 and a byte order mark.
            JsonNode tree =
                    body.length == 0 ? Json.mapper().createObjectNode() : STRICT.readTree(body);
            if (!tree.isObject()) {
                throw invalid("the body must be a JSON object");
            }
            tree.properties().forEach(field -> check(field.getKey(), field.getValue()));
            return STRICT.treeToValue(tree, type);
        } catch (UnrecognizedPropertyException e) {
            throw invalid(
                    "unknown field \"%s\"; the fields are %s"
                            .formatted(
                                    e.getPropertyName(),
                                    e.getKnownPropertyIds().stream()
                                            .map(String::valueOf)
                                            .sorted()
                                            .collect(Collectors.joining(", "))));
        } catch (JsonMappingException e) {
            throw invalid(
                    e.getPath().isEmpty()
                            ? "the body must be one JSON object"
                            : "the value of \""
                                    + e.getPath().getFirst().getFieldName()
                                    + "\" has the wrong type or format; see /api/v1/openapi");
        } catch (JsonProcessingException e) {
            throw invalid("the body is not valid JSON: " + e.getOriginalMessage());
        } catch (IOException e) {
            throw invalid("the body is not valid JSON in UTF-8");
        }
    }

    private static void check(String name, JsonNode value) {
        if (name.equals("dryRun") && !value.isBoolean()) {
            throw invalid("the value of \"dryRun\" must be true or false");
        }
        String text = value.asText();
        if (value.isTextual()
                && (text.isBlank()
                        || text.length() > MAX_TEXT
                        || text.chars().anyMatch(Character::isISOControl))) {
            throw invalid(
                    "the value of \"%s\" must be one line of 1 to %d characters"
                            .formatted(name, MAX_TEXT));
        }
    }

    private static Problem invalid(String detail) {
        return new Problem(400, "invalid request body", detail);
    }
}
