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
  <artifactId>pgbaton-backup</artifactId>
  <description>Takes, restores and verifies backups with pgBackRest or WAL-G</description>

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
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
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
                <include>io/pgbaton/backup/ArchivingPrimary.class</include>
                <include>io/pgbaton/backup/Memory*.class</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
