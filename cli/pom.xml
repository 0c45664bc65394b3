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
  <artifactId>pgbaton-cli</artifactId>
  <description>The pgbaton command</description>

  <properties>
    <test.logging/>
    <!-- Must match the BOM's slf4j-api version; the BOM has no binding to java.util.logging. -->
    <slf4j-jdk14.version>2.0.17</slf4j-jdk14.version>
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
      <artifactId>pgbaton-backup</artifactId>
    </dependency>
    <dependency>
      <groupId>io.pgbaton</groupId>
      <artifactId>pgbaton-operations</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <version>${slf4j-jdk14.version}</version>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.pgbaton</groupId>
      <artifactId>pgbaton-cluster</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>${dependency-plugin.version}</version>
        <executions>
          <execution>
            <!-- Copies the dependencies for the class path of the ./pgbaton script and of the jar. -->
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>io.pgbaton.cli.Main</mainClass>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
              <useUniqueVersions>false</useUniqueVersions>
            </manifest>
            <manifestEntries>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
