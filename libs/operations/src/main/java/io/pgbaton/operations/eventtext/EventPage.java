package io.pgbaton.operations.eventtext;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * A response of the gateway's {@code GET /api/v1/events}.
 *
 * @param events CloudEvents in the format of {@link CloudEventLine}, oldest first
 * @param next the value of {@code after} that selects the events that follow
 * @param incomplete whether some of the requested events are no longer buffered
 */
public record EventPage(List<JsonNode> events, String next, boolean incomplete) {}
