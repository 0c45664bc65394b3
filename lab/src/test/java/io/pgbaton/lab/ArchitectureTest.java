package io.pgbaton.lab;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.LocationProvider;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.elements.GivenClassesConjunction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the architecture rules that module dependencies cannot enforce (see CONTRIBUTING.md):
 * packages have no dependency cycles, decision logic does no I/O, and each kind of server has one
 * client.
 */
@AnalyzeClasses(
        locations = ArchitectureTest.Modules.class,
        importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    /** True if all services have been compiled. Otherwise a rule is allowed to match no classes. */
    private static final boolean ALL_BUILT =
            Stream.of(
                            "health-monitor",
                            "failover-coordinator",
                            "pool-configurator",
                            "gateway",
                            "backup-scheduler",
                            "operator")
                    .allMatch(
                            service -> Files.isDirectory(Path.of("..", service, "target/classes")));

    private static final String PLANS =
            "io\\.pgbaton\\.operations\\.(adoption\\.AdoptionPlan|apply\\.(RemovedNodes|AddressChanges|OtherClusters)).*";

    /** Provides the class directories of the modules that have been compiled. */
    static final class Modules implements LocationProvider {

        @Override
        public Set<Location> get(Class<?> test) {
            return compiled("classes");
        }
    }

    /** Returns the directories with this name in the modules' build output. */
    static Set<Location> compiled(String name) {
        try (Stream<Path> directories = Files.walk(Path.of("..").toAbsolutePath().normalize(), 2)) {
            return directories
                    .map(directory -> directory.resolve("target").resolve(name))
                    .filter(Files::isDirectory)
                    .map(Location::of)
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ArchTest
    static final ArchRule shouldHaveNoCirclesOfSubjects =
            slices().matching("io.pgbaton.(*).(*)..").should().beFreeOfCycles();

    /** The plans of adoptions and the checks of cluster files are decision logic too. */
    @ArchTest
    static final ArchRule shouldDecideWithoutIo =
            classes()
                    .that()
                    .resideInAPackage("..domain..")
                    .or()
                    .haveNameMatching(PLANS)
                    .should(new NoInputOutput());

    /** Two restarts of a node at once could interrupt its rewind. */
    @ArchTest
    static final ArchRule shouldRestartNodesInOnePlace =
            onlyIn("io.pgbaton.coordinator.recovery.host")
                    .should()
                    .callMethod(
                            "io.pgbaton.coordinator.recovery.host.NodeRestart",
                            "run",
                            "io.pgbaton.cluster.spec.ClusterSpec$Node");

    /** Values stored in etcd may use Jackson's annotations, which only describe their JSON form. */
    @ArchTest
    static final ArchRule shouldKeepValuesIndependent =
            dependsOnlyOn("io.pgbaton.cluster.domain..", "com.fasterxml.jackson.annotation..");

    @ArchTest
    static final ArchRule shouldJudgeFromRecordsAlone =
            dependsOnlyOn(
                    "io.pgbaton.coordinator.domain..",
                    "io.pgbaton.events..",
                    "io.pgbaton.cluster.domain..",
                    "io.pgbaton.cluster.spec..",
                    "io.pgbaton.operations.readiness..");

    @ArchTest
    static final ArchRule shouldLimitTheDependenciesOfProbePlans =
            dependsOnlyOn(
                    "io.pgbaton.monitor.domain..",
                    "io.pgbaton.events..",
                    "io.pgbaton.cluster.access..",
                    "io.pgbaton.cluster.domain..",
                    "io.pgbaton.cluster.spec..",
                    "io.pgbaton.cluster.store..",
                    "io.pgbaton.connect.node..");

    @ArchTest
    static final ArchRule shouldLimitTheDependenciesOfPoolPlans =
            dependsOnlyOn(
                    "io.pgbaton.pools.domain..",
                    "io.pgbaton.cluster.access..",
                    "io.pgbaton.cluster.domain..",
                    "io.pgbaton.cluster.spec..");

    @ArchTest
    static final ArchRule shouldLimitTheDependenciesOfBackupPlans =
            dependsOnlyOn(
                    "io.pgbaton.scheduler.domain..",
                    "io.pgbaton.cluster.domain..",
                    "io.pgbaton.cluster.spec..");

    @ArchTest
    static final ArchRule shouldLimitTheDependenciesOfNotifications =
            dependsOnlyOn(
                    "io.pgbaton.gateway.domain..",
                    "io.pgbaton.events..",
                    "io.pgbaton.cluster.domain..",
                    "io.pgbaton.cluster.spec..",
                    "io.pgbaton.cluster.store..",
                    "io.pgbaton.operations.status..");

    @ArchTest
    static final ArchRule shouldLimitTheDependenciesOfAdoptionPlans =
            classes()
                    .that()
                    .haveNameMatching(PLANS)
                    .should()
                    .onlyDependOnClassesThat()
                    .resideInAnyPackage(
                            "java..",
                            "org.jspecify..",
                            "io.pgbaton.operations.adoption..",
                            "io.pgbaton.operations.apply..",
                            "io.pgbaton.cluster.domain..",
                            "io.pgbaton.cluster.spec..");

    /** Third-party consumers need only the events module to read events. */
    @ArchTest
    static final ArchRule shouldReadEventsWithJacksonAlone =
            classes()
                    .that()
                    .resideInAPackage("io.pgbaton.events..")
                    .should()
                    .onlyDependOnClassesThat()
                    .resideInAnyPackage(
                            "java..",
                            "org.jspecify..",
                            "com.fasterxml.jackson..",
                            "io.pgbaton.events..");

    @ArchTest
    static final ArchRule shouldSpeakToEtcdInOnePlace =
            onlyIn("io.pgbaton.connect.etcd..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage("io.etcd..", "io.grpc..");

    /**
     * Besides the event bus, the packages that display events may use the Kafka client to read
     * them.
     */
    @ArchTest
    static final ArchRule shouldSpeakToKafkaInFewPlaces =
            onlyIn("io.pgbaton.connect.bus..", "io.pgbaton.*.events..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("org.apache.kafka..");

    @ArchTest
    static final ArchRule shouldSpeakToPostgresInOnePlace =
            onlyIn("io.pgbaton.connect.postgres..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage("io.vertx.pgclient..", "io.vertx.sqlclient..");

    /**
     * All sleeping goes through {@code Wait}. The recovery and the lease keep their own timing, and
     * three loops must be woken early.
     */
    @ArchTest
    static final ArchRule shouldSleepInOnePlace =
            onlyIn("io.pgbaton.cluster.time..")
                    .and()
                    .haveNameNotMatching(".*\\.(Poll|EtcdLease|PeriodicTask|NodePoller|PoolHosts)")
                    .should()
                    .callMethodWhere(
                            DescribedPredicate.describe(
                                    "sleeps",
                                    call ->
                                            call.getTarget()
                                                    .getFullName()
                                                    .matches(
                                                            "java\\..*\\.(sleep|parkNanos|parkUntil)\\(.*")));

    @ArchTest
    static final ArchRule shouldStartProgramsInOnePlace =
            onlyIn("io.pgbaton.connect.process..")
                    .should()
                    .dependOnClassesThat()
                    .haveFullyQualifiedName("java.lang.ProcessBuilder");

    /** The JDK has one name resolver per process, which it creates without any arguments. */
    @ArchTest
    static final ArchRule shouldNotAssignStaticFields =
            fields().that()
                    .areStatic()
                    .and()
                    .areDeclaredInClassesThat()
                    .resideOutsideOfPackages("io.pgbaton.connect.dns..", "io.pgbaton.lab..")
                    .should()
                    .beFinal();

    /** All HTTP requests use one client, which puts limits on responses. */
    @ArchTest
    static final ArchRule shouldAskByHttpThroughOneClient =
            onlyIn("io.pgbaton.connect.http..")
                    .should()
                    .dependOnClassesThat()
                    .haveFullyQualifiedName("java.net.http.HttpClient");

    /**
     * Only wiring and adapter classes use the concrete etcd, PostgreSQL and Kafka clients. All
     * other code uses interfaces, so it can be tested without servers.
     */
    @ArchTest
    static final ArchRule shouldChooseClientsAtTheEdge =
            onlyIn("io.pgbaton.connect..", "io.pgbaton.*", "..adapter..", "..events..")
                    .and()
                    .haveNameNotMatching(
                            "io\\.pgbaton\\.cli\\..*\\.(LiveServices|NodeQueries)(\\$.*)?")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "io.pgbaton.connect.etcd..",
                            "io.pgbaton.connect.postgres..",
                            "io.pgbaton.connect.bus..");

    /** Vert.x and its event loops are an implementation detail of the adapters. */
    @ArchTest
    static final ArchRule shouldKeepVertxInItsAdapters =
            noClasses()
                    .that()
                    .resideInAnyPackage(
                            "io.pgbaton.cluster..",
                            "io.pgbaton.backup..",
                            "io.pgbaton.operations..",
                            "io.pgbaton.node..",
                            "io.pgbaton.check..",
                            "io.pgbaton.measure..",
                            "io.pgbaton.connect..",
                            "io.pgbaton.cli..",
                            "io.pgbaton.coordinator.*..",
                            "io.pgbaton.pools.reconcile..",
                            "io.pgbaton.monitor.adapter..")
                    .and()
                    .resideOutsideOfPackage("io.pgbaton.connect.postgres..")
                    .and()
                    .haveNameNotMatching(
                            "io\\.pgbaton\\.cli\\..*(LiveServices|NodeQueries)(\\$.*)?")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.vertx..");

    /**
     * Only a service's top-level package uses Quarkus, to wire the service. Its subpackages depend
     * on interfaces.
     */
    @ArchTest
    static final ArchRule shouldKnowTheFrameworkAtTheEdgeOnly =
            noClasses()
                    .that()
                    .resideInAnyPackage(
                            "io.pgbaton.cluster..",
                            "io.pgbaton.connect..",
                            "io.pgbaton.backup..",
                            "io.pgbaton.operations..",
                            "io.pgbaton.node..",
                            "io.pgbaton.check..",
                            "io.pgbaton.measure..",
                            "io.pgbaton.cli..",
                            "io.pgbaton.lab..",
                            "io.pgbaton.coordinator.*..",
                            "io.pgbaton.pools.*..",
                            "io.pgbaton.scheduler.*..",
                            "io.pgbaton.operator.*..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.quarkus..");

    /** The operator requests operations as an administrator does, and cannot change a node. */
    @ArchTest
    static final ArchRule shouldNotConnectToNodesFromTheOperator =
            noClasses()
                    .that()
                    .resideInAPackage("io.pgbaton.operator..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "io.pgbaton.connect.node..", "io.pgbaton.connect.postgres..")
                    .allowEmptyShould(!ALL_BUILT);

    /**
     * Only the gateway's webhook and store packages write to etcd themselves; operations use the
     * library's requests.
     */
    @ArchTest
    static final ArchRule shouldWriteFromTheGatewayInTwoPlaces =
            noClasses()
                    .that()
                    .resideInAPackage("io.pgbaton.gateway..")
                    .and()
                    .resideOutsideOfPackages("io.pgbaton.gateway.webhook..")
                    .should()
                    .dependOnClassesThat()
                    .haveFullyQualifiedName("io.pgbaton.cluster.store.Change")
                    .allowEmptyShould(!ALL_BUILT);

    /** The lab observes pgbaton from outside, without using pgbaton's own clients. */
    @ArchTest
    static final ArchRule shouldLookFromOutside =
            noClasses()
                    .that()
                    .resideInAPackage("io.pgbaton.lab..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "io.pgbaton.connect.etcd..",
                            "io.pgbaton.connect.postgres..",
                            "io.pgbaton.monitor..",
                            "io.pgbaton.coordinator..",
                            "io.pgbaton.pools..",
                            "io.pgbaton.scheduler..",
                            "io.pgbaton.gateway..",
                            "io.pgbaton.cli..",
                            "io.vertx..");

    /** The lab's host package can be used without pgbaton's cluster model. */
    @ArchTest
    static final ArchRule shouldKnowHostsWithoutClusters =
            noClasses()
                    .that()
                    .resideInAPackage("io.pgbaton.lab.host..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage("io.pgbaton.cluster..", "io.pgbaton.connect..");

    /**
     * Returns a rule for a package of decision logic: {@code home} may depend only on itself, on
     * {@code others}, and on basic JDK packages.
     */
    private static ArchRule dependsOnlyOn(String home, String... others) {
        return classes()
                .that()
                .resideInAPackage(home)
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        Stream.concat(
                                        Stream.of(
                                                home,
                                                "java.lang..",
                                                "java.math..",
                                                "java.nio.charset..",
                                                "java.text..",
                                                "java.time..",
                                                "java.util..",
                                                "org.jspecify.."),
                                        Stream.of(others))
                                .toArray(String[]::new))
                .allowEmptyShould(!ALL_BUILT);
    }

    /**
     * Starts a rule for all classes outside the given packages. The lab is exempt, because it
     * observes pgbaton from outside with its own clients.
     */
    private static GivenClassesConjunction onlyIn(String... homes) {
        return noClasses()
                .that()
                .resideOutsideOfPackages(homes)
                .and()
                .resideOutsideOfPackage("io.pgbaton.lab..");
    }
}
