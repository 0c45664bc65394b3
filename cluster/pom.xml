<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.pgbaton</groupId>
    <artifactId>pgbaton-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>pgbaton-cluster</artifactId>
  <description>The cluster model (cluster file, topology, epoch, LSN, quorum rule) and its storage in etcd</description>

  <dependencies>
    <dependency>
      <groupId>io.pgbaton</groupId>
      <artifactId>pgbaton-events</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
    </dependency>
    <dependency>
      <groupId>com.ongres.scram</groupId>
      <artifactId>scram-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jboss.logging</groupId>
      <artifactId>jboss-logging</artifactId>
    </dependency>
    <dependency>
      <groupId>com.cronutils</groupId>
      <artifactId>cron-utils</artifactId>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- Test fixtures that other modules' tests also use. -->
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>META-INF/services/*</include>
                <include>io/pgbaton/cluster/costs/*.class</include>
                <include>io/pgbaton/cluster/manual/ManualPages*.class</include>
                <include>io/pgbaton/cluster/spec/ClusterFiles.class</include>
                <include>io/pgbaton/cluster/spec/MinimalFile.class</include>
                <include>io/pgbaton/cluster/store/MemoryStore*.class</include>
                <include>io/pgbaton/cluster/tls/NewCertificate*.class</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- ./mvnw -Pmutation -pl events,cluster,http,operations,failover-coordinator verify -->
      <id>mutation</id>
      <properties>
        <!-- Set -Dmutation.classes=... to mutate only some of the classes. -->
        <mutation.classes>io.pgbaton.cluster.domain.*</mutation.classes>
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
                <param>io.pgbaton.cluster.domain.*</param>
              </targetTests>
              <mutationThreshold>85</mutationThreshold>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
