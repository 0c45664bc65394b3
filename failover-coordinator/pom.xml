<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.pgbaton</groupId>
    <artifactId>pgbaton-parent</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>pgbaton-failover-coordinator</artifactId>
  <description>Service: detects a failed primary, and carries out failovers, switchovers and rejoins</description>

  <properties>
    <!-- The model checker runs the recovery on virtual threads with its own scheduler (docs/design/model.md). -->
    <argLine>--add-opens=java.base/java.lang=ALL-UNNAMED -Djdk.trackAllThreads=false</argLine>
    <!-- The model checker runs for minutes and keeps millions of states; the JVM options for short tests would make it several times slower. -->
    <test.jvm.args>-Xmx8g -XX:+UseParallelGC --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED</test.jvm.args>
    <test.logging>-Djava.util.logging.manager=org.jboss.logmanager.LogManager</test.logging>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.pgbaton</groupId>
      <artifactId>pgbaton-cluster</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pgbaton</groupId>
      <artifactId>pgbaton-connect</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pgbaton</groupId>
      <artifactId>pgbaton-operations</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pgbaton</groupId>
      <artifactId>pgbaton-kubernetes</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pgbaton</groupId>
      <artifactId>pgbaton-http</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-arc</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-rest-jackson</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-kafka-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-smallrye-health</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-micrometer-registry-prometheus</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-reactive-pg-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-grpc-common</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-kubernetes-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.pgbaton</groupId>
      <artifactId>pgbaton-cluster</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.pgbaton</groupId>
      <artifactId>pgbaton-connect</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>io.quarkus</groupId>
        <artifactId>quarkus-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- CONTRIBUTING.md has the command that runs the mutation tests. -->
      <id>mutation</id>
      <properties>
        <!-- Set -Dmutation.classes=... to mutate only some of the classes. -->
        <mutation.classes>io.pgbaton.coordinator.domain.*</mutation.classes>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <configuration>
              <targetClasses>
                <param>${mutation.classes}</param>
              </targetClasses>
              <targetTests>
                <param>io.pgbaton.coordinator.domain.*</param>
                <!-- This test of a domain class uses the decider's fixture. -->
                <param>io.pgbaton.coordinator.decider.NextStepTest</param>
              </targetTests>
              <mutationThreshold>85</mutationThreshold>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
