<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.metallbj</groupId>
    <artifactId>metallb-java</artifactId>
    <version>0.10.0</version>
  </parent>
  <artifactId>metallb-memberlist</artifactId>
  <description>Gossip-based group membership, compatible with hashicorp/memberlist.</description>

  <properties>
    <simulation.skip>true</simulation.skip>
    <simulation.args>-</simulation.args>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.metallbj</groupId>
      <artifactId>metallb-test-support</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- `make simulation`: mvn -pl memberlist -am process-test-classes -Dsimulation.skip=false -Dsimulation.args=... -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>simulation</id>
            <goals>
              <goal>exec</goal>
            </goals>
            <phase>process-test-classes</phase>
            <configuration>
              <skip>${simulation.skip}</skip>
              <!-- The JDK that Maven runs on, which is version 25 under make. -->
              <executable>${java.home}/bin/java</executable>
              <classpathScope>test</classpathScope>
              <commandlineArgs>-XX:+UseSerialGC -classpath %classpath dev.metallbj.memberlist.simulation.SimulationTables ${simulation.args}</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
