<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.pgbaton</groupId>
    <artifactId>pgbaton-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>pgbaton-node</artifactId>
  <description>Prepares a node's data directory before PostgreSQL starts</description>

  <dependencies>
    <dependency>
      <groupId>io.pgbaton</groupId>
      <artifactId>pgbaton-operations</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pgbaton</groupId>
      <artifactId>pgbaton-cluster</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- CONTRIBUTING.md has the command that runs the mutation tests. -->
      <id>mutation</id>
      <properties>
        <!-- Set -Dmutation.classes=... to mutate only some of these classes. -->
        <mutation.classes>io.pgbaton.node.*</mutation.classes>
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
              <excludedClasses>
                <!-- These classes run PostgreSQL's programs, or the steps that need them. The lab tests them. -->
                <param>io.pgbaton.node.CopySource*</param>
                <param>io.pgbaton.node.DataOwner*</param>
                <param>io.pgbaton.node.HeldData*</param>
                <param>io.pgbaton.node.NodePreparation*</param>
                <param>io.pgbaton.node.PostgresTools*</param>
                <param>io.pgbaton.node.PreparationLoop*</param>
                <param>io.pgbaton.node.ProgressReporter*</param>
                <param>io.pgbaton.node.RestorationReport*</param>
                <param>io.pgbaton.node.RestoreStep*</param>
                <param>io.pgbaton.node.RestoredData*</param>
                <param>io.pgbaton.node.SitePreparationSteps*</param>
                <param>io.pgbaton.node.StartParameters*</param>
                <param>io.pgbaton.node.StartTrial*</param>
                <param>io.pgbaton.node.UpgradeStep*</param>
                <param>io.pgbaton.node.UpgradedData*</param>
              </excludedClasses>
              <targetTests>
                <param>io.pgbaton.node.*</param>
              </targetTests>
              <mutationThreshold>85</mutationThreshold>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
