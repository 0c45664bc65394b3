package io.pgbaton.lab.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.connect.bus.EventFollower;
import io.pgbaton.connect.bus.EventPublisher;
import io.pgbaton.connect.bus.TopicCheck;
import io.pgbaton.connect.bus.Topics;
import io.pgbaton.events.AlertResolved;
import io.pgbaton.events.Event;
import io.pgbaton.events.NodeRejoined;
import io.pgbaton.events.Topic;
import io.pgbaton.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests topic setup on a broker that creates topics automatically and has an authorizer. pgbaton
 * logs in on a separate listener; the test administers the broker as a superuser on the default
 * one.
 */
@SuppressWarnings("NullAway.Init")
@Tag("reads-manual")
@Tag("long-gateway")
class KafkaTopicsIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String BROKER = "kafka1";
    private static final Event ALERT = new AlertResolved("orders", "pg1", "alert", Instant.EPOCH);
    private static final Event REJOIN =
            new NodeRejoined("orders", "pg1", 2, "rewound", Instant.EPOCH);
    private static final String PLAIN =
            "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    private static Lab lab;
    private static Admin admin;
    private static Brokers brokers;

    @BeforeAll
    static void start() throws IOException {
        lab = Lab.builder().kafka(true).start();
        String host = lab.kafkaBootstrap().replaceFirst(":.*", "");
        lab.kill(BROKER);
        Files.writeString(
                lab.run().of(BROKER).resolve("server.properties"),
                """
                listeners=BROKER://%1$s:9092,CONTROLLER://%1$s:9093,USERS://%1$s:9094
                advertised.listeners=BROKER://%1$s:9092,USERS://%1$s:9094
                listener.security.protocol.map=BROKER:PLAINTEXT,CONTROLLER:PLAINTEXT,USERS:SASL_PLAINTEXT
                listener.name.users.sasl.enabled.mechanisms=PLAIN
                listener.name.users.plain.sasl.jaas.config=%2$s user_pgbaton="secret";
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:ANONYMOUS
                """
                        .formatted(host, PLAIN),
                StandardOpenOption.APPEND);
        lab.start(BROKER);
        admin = Admin.create(Map.of("bootstrap.servers", lab.kafkaBootstrap()));
        brokers =
                new Brokers(
                        host + ":9094",
                        Map.of(
                                "security.protocol", "SASL_PLAINTEXT",
                                "sasl.mechanism", "PLAIN",
                                "sasl.jaas.config",
                                        PLAIN + "username=\"pgbaton\" password=\"secret\";"));
    }

    @AfterAll
    static void end() {
        admin.close();
        lab.close();
    }

    @BeforeEach
    void empty() throws Exception {
        admin.deleteAcls(List.of(AclBindingFilter.ANY)).all().get();
        admin.deleteTopics(topics()).all().get();
        await().atMost(TIMEOUT).until(() -> topics().isEmpty() && acls() == 0);
    }

    @Test
    void shouldSetTheRetentionWhenAServiceStartsBeforeTheBroker() throws Exception {
        // Given: no AlterConfigs, so nothing can repair a topic that the broker has created
        grant(ResourceType.TOPIC, "pgbaton.", "Create", "Write");
        lab.kill(BROKER);

        try (EventPublisher publisher = new EventPublisher(brokers, "/pgbaton/test/a")) {
            publisher.publish(ALERT);
            await().atMost(TIMEOUT).until(publisher::failing);

            // When
            lab.start(BROKER);
            await().atMost(TIMEOUT).until(() -> publisher.published() == 1);
        }

        // Then
        assertThat(setting(Topic.ALERTS, "retention.ms")).isEqualTo("2592000000");
        assertThat(setting(Topic.OBSERVATIONS, "retention.ms")).isEqualTo("600000");
    }

    @Test
    void shouldNoticeAnOutageAndItsEndWithAKeptClient() throws Exception {
        // Given
        grantAsTheManualSays();
        Topics.State healthy = new Topics.State.Checked(Map.of());
        try (TopicCheck check = new TopicCheck(brokers)) {
            await().atMost(TIMEOUT).until(check::run, healthy::equals);

            // When
            lab.kill(BROKER);
            Topics.State during = check.run();
            lab.start(BROKER);

            // Then
            assertThat(during).isInstanceOf(Topics.State.Unreachable.class);
            await().atMost(TIMEOUT).until(check::run, healthy::equals);
        }
    }

    @Test
    void shouldRepairTopicsWithTheBrokersDefaultsButNotConfiguredOnes() throws Exception {
        // Given
        grantAsTheManualSays();
        create(Topic.OBSERVATIONS, Map.of());
        create(Topic.TOPOLOGY, Map.of());
        create(Topic.ALERTS, Map.of("retention.ms", "86400000"));

        // When
        awaitRefused(Set.of());

        // Then
        await().atMost(TIMEOUT)
                .until(() -> setting(Topic.OBSERVATIONS, "retention.ms").equals("600000"));
        await().atMost(TIMEOUT)
                .until(() -> setting(Topic.TOPOLOGY, "cleanup.policy").equals("compact"));
        assertThat(setting(Topic.ALERTS, "retention.ms")).isEqualTo("86400000");
    }

    @Test
    void shouldDeliverToExistingTopicsWhileOthersMayNotBeCreated() throws Exception {
        // Given
        grant(ResourceType.TOPIC, "pgbaton.", "Write");
        create(Topic.RECOVERY, Map.of());
        awaitRefused(
                Set.of(
                        Topic.OBSERVATIONS,
                        Topic.TOPOLOGY,
                        Topic.POOLS,
                        Topic.ALERTS,
                        Topic.BACKUPS));

        try (EventPublisher publisher = new EventPublisher(brokers, "/pgbaton/test/a")) {
            // When
            publisher.publish(ALERT);
            publisher.publish(REJOIN);

            // Then
            await().atMost(TIMEOUT).until(() -> publisher.published() == 1);
            assertThat(publisher.queued()).isOne();

            // When
            create(Topic.ALERTS, Map.of());

            // Then
            await().atMost(TIMEOUT).until(() -> publisher.published() == 2);
            assertThat(publisher.dropped()).isZero();
        }
    }

    @Test
    void shouldNeedNoOtherAclsThanTheManualLists() throws Exception {
        // Given
        grantAsTheManualSays();
        List<Event> received = new CopyOnWriteArrayList<>();
        Map<String, Object> gateway = new HashMap<>(brokers.settings());
        gateway.putAll(
                Map.of(
                        "bootstrap.servers",
                        brokers.bootstrap(),
                        "group.id",
                        "pgbaton-gateway-1",
                        "auto.offset.reset",
                        "earliest"));

        try (EventPublisher publisher = new EventPublisher(brokers, "/pgbaton/test/a");
                EventFollower _ =
                        new EventFollower(
                                brokers,
                                Set.of(Topic.ALERTS),
                                event -> received.add(event.data()));
                var inGroup =
                        new KafkaConsumer<>(
                                gateway,
                                new ByteArrayDeserializer(),
                                new ByteArrayDeserializer())) {
            // When
            await().atMost(TIMEOUT)
                    .until(() -> {
                        publisher.publish(ALERT);
                        return !received.isEmpty();
                    });
            inGroup.subscribe(List.of(Topic.ALERTS.kafkaName()));

            // Then
            assertThat(inGroup.poll(TIMEOUT)).isNotEmpty();
        }
    }

    private static void awaitRefused(Set<Topic> expected) {
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(new Topics(brokers).ensure())
                                .isInstanceOfSatisfying(
                                        Topics.State.Checked.class,
                                        state ->
                                                assertThat(state.refused().keySet())
                                                        .isEqualTo(expected)));
    }

    private static void grantAsTheManualSays() throws Exception {
        String manual = Files.readString(Path.of("../docs/install/kafka.md"));
        var rows =
                Pattern.compile("(?m)^\\| (topic|group) `(\\S+)` \\| `(\\w+)` \\|")
                        .matcher(manual)
                        .results()
                        .toList();
        assertThat(rows).isNotEmpty();
        for (var row : rows) {
            grant(ResourceType.fromString(row.group(1)), row.group(2), row.group(3));
        }
    }

    private static void grant(ResourceType type, String prefix, String... operations)
            throws Exception {
        int before = acls();
        for (String name : operations) {
            AclOperation operation =
                    AclOperation.fromString(name.replaceAll("(?<=.)(?=[A-Z])", "_"));
            AclBinding acl =
                    new AclBinding(
                            new ResourcePattern(type, prefix, PatternType.PREFIXED),
                            new AccessControlEntry(
                                    "User:pgbaton", "*", operation, AclPermissionType.ALLOW));
            admin.createAcls(List.of(acl)).all().get();
        }
        await().atMost(TIMEOUT).until(() -> acls() == before + operations.length);
    }

    private static int acls() throws Exception {
        return admin.describeAcls(AclBindingFilter.ANY).values().get().size();
    }

    private static Set<String> topics() throws Exception {
        return admin.listTopics().names().get();
    }

    private static void create(Topic topic, Map<String, String> settings) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic.kafkaName(), 1, (short) 1).configs(settings)))
                .all()
                .get();
        await().atMost(TIMEOUT).until(() -> topics().contains(topic.kafkaName()));
    }

    private static String setting(Topic topic, String name) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.kafkaName());
        return admin.describeConfigs(List.of(resource))
                .all()
                .get()
                .values()
                .iterator()
                .next()
                .get(name)
                .value();
    }
}
