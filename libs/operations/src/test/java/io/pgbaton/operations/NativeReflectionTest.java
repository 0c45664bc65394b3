package io.pgbaton.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.cluster.domain.LocalTopology;
import io.pgbaton.cluster.domain.ManagedParameters;
import io.pgbaton.cluster.domain.StartOverride;
import io.pgbaton.cluster.domain.site.SiteNote;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.events.EventType;
import io.pgbaton.operations.eventtext.EventPage;
import io.pgbaton.operations.pod.PodReport;
import io.pgbaton.operations.requests.OperationRequest;
import io.pgbaton.operations.status.ClusterStatus;
import io.pgbaton.operations.status.MonitorClient;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;

/**
 * Verifies that the native image's reflection configuration lists exactly the classes that are
 * serialized as JSON.
 */
class NativeReflectionTest {

    private static final String LIST =
            "/META-INF/native-image/io.pgbaton/pgbaton-cluster/reflect-config.json";

    @Test
    void shouldListTheClassesThatAreSerializedAsJson() throws Exception {
        // Given
        TreeSet<String> written = new TreeSet<>();
        for (JavaClass owner :
                new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .importPackages("io.pgbaton")) {
            for (Method method : owner.reflect().getDeclaredMethods()) {
                if (method.getReturnType() == Key.class) {
                    add(method.getGenericReturnType(), written);
                }
            }
        }
        Arrays.stream(EventType.values()).forEach(type -> add(type.record(), written));
        add(ClusterStatus.class, written);
        add(ManagedParameters.class, written);
        add(LocalTopology.class, written);
        add(StartOverride.class, written);
        add(TakenBackup.class, written);
        add(EventPage.class, written);
        add(PodReport.class, written);
        Arrays.stream(OperationRequest.class.getPermittedSubclasses())
                .forEach(request -> add(request, written));
        Arrays.stream(SiteNote.class.getPermittedSubclasses()).forEach(note -> add(note, written));
        // Two cluster specs are compared by their JSON when a cluster file is applied.
        add(ClusterSpec.class, written);
        add(MonitorClient.Answer.class, written);

        // When
        TreeSet<String> listed = listed();

        // Then
        assertThat(listed).as("%s has to list %s", LIST, written).isEqualTo(written);
    }

    private static void add(Type type, TreeSet<String> written) {
        if (type instanceof ParameterizedType generic) {
            Arrays.stream(generic.getActualTypeArguments()).forEach(a -> add(a, written));
        }
        if (!(type instanceof Class<?> named)
                || !named.getName().startsWith("io.pgbaton.")
                || !written.add(named.getName())) {
            return;
        }
        if (named.isRecord()) {
            for (RecordComponent component : named.getRecordComponents()) {
                add(component.getGenericType(), written);
            }
        }
    }

    private static TreeSet<String> listed() throws IOException {
        try (InputStream list = NativeReflectionTest.class.getResourceAsStream(LIST)) {
            JsonNode entries = Json.mapper().readTree(Objects.requireNonNull(list, LIST));
            return StreamSupport.stream(entries.spliterator(), false)
                    .map(entry -> entry.path("name").asText())
                    .collect(TreeSet::new, TreeSet::add, TreeSet::addAll);
        }
    }
}
