package io.pgbaton.cluster.spec;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Parses and validates a {@code kind: Receiver} file, as strictly as {@link ClusterSpecReader} does
 * a cluster file.
 */
public final class ReceiverSpecReader {

    private static final Path PLACEHOLDER_PATH = Path.of("/");

    private ReceiverSpecReader() {}

    /**
     * Parses the text of a receiver file.
     *
     * @param source the name of the file in messages
     * @throws InvalidSpec if the file is invalid; the exception lists all problems
     */
    public static ReceiverSpec read(String yaml, String source) throws InvalidSpec {
        return read(yaml, new Problems(source, false));
    }

    /**
     * Parses a receiver file stored in etcd, ignoring keys that a later version has added.
     *
     * @throws InvalidSpec if the file is invalid nevertheless
     */
    public static ReceiverSpec readStored(String yaml) throws InvalidSpec {
        return read(yaml, new Problems("the stored receiver", true));
    }

    private static ReceiverSpec read(String yaml, Problems problems) {
        Node root = ClusterSpecReader.compose(yaml, problems);
        problems.throwIfAny();
        if (root == null) {
            problems.add(1, "", "is empty; docs/operate/monitoring.md has an example");
            throw problems.found();
        }
        Section document = Section.of(root, "", problems);
        document.required("apiVersion", "", ClusterSpecReader.constant("pgbaton.io/v1"));
        document.required("kind", "", DocumentKind.RECEIVER.reader());
        Section metadata = document.requiredSection("metadata");
        String name = metadata.required("name", "", ValueSyntax.NAME);
        metadata.reportUnknownKeys();
        ReceiverSpec spec = spec(name, document.requiredSection("spec"));
        document.reportUnknownKeys();
        problems.throwIfAny();
        return spec;
    }

    private static ReceiverSpec spec(String name, Section section) {
        ReceiverSpec.Format format =
                section.optional(
                        "format",
                        ReceiverSpec.Format.CLOUDEVENTS,
                        ScalarReader.oneOf(ReceiverSpec.Format.class, Map.of()));
        @Nullable Path url = file(section, "urlFile", format != ReceiverSpec.Format.PAGERDUTY);
        @Nullable Path secret = file(section, "secretFile", hasSecret(format));
        @Nullable Path old = file(section, "oldSecretFile", false);
        if (secret != null && !hasSecret(format)) {
            section.reportProblem("secretFile", unsigned(format));
        }
        if (old != null && format != ReceiverSpec.Format.CLOUDEVENTS) {
            section.reportProblem("oldSecretFile", unsigned(format));
        }
        List<Section.Item<String>> clusters = section.list("clusters", ValueSyntax.NAME);
        if (section.has("clusters") && clusters.isEmpty()) {
            section.reportProblem(
                    "clusters", "is empty; remove the key to receive the alerts of all clusters");
        }
        section.reportUnknownKeys();
        return new ReceiverSpec(
                name,
                format,
                url,
                secret,
                old,
                clusters.stream().map(Section.Item::value).toList());
    }

    private static boolean hasSecret(ReceiverSpec.Format format) {
        return switch (format) {
            case CLOUDEVENTS, PAGERDUTY -> true;
            case SLACK, ALERTMANAGER -> false;
        };
    }

    private static String unsigned(ReceiverSpec.Format format) {
        String receiver =
                switch (format) {
                    case CLOUDEVENTS -> "the receiver";
                    case SLACK -> "Slack";
                    case PAGERDUTY -> "PagerDuty";
                    case ALERTMANAGER -> "Alertmanager";
                };
        return receiver + " does not verify signatures; remove the key";
    }

    private static @Nullable Path file(Section section, String key, boolean required) {
        if (!required && !section.has(key)) {
            section.optional(key, PLACEHOLDER_PATH, ScalarReader.absolutePath());
            return null;
        }
        return section.required(key, PLACEHOLDER_PATH, ScalarReader.absolutePath());
    }
}
