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
  <artifactId>metallb-controller</artifactId>
  <description>Assigns IPs to Services.</description>

  <properties>
    <dist.name>controller</dist.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.metallbj</groupId>
      <artifactId>metallb-crds</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.metallbj</groupId>
      <artifactId>metallb-runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>io.javaoperatorsdk</groupId>
      <artifactId>operator-framework-core</artifactId>
      <exclusions>
        <exclusion>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-httpclient-vertx</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Creates and parses certificates independently of the controller's code. -->
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.metallbj</groupId>
      <artifactId>metallb-test-support</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- The status page shows the troubleshooting section of each problem. -->
      <resource>
        <directory>../docs/troubleshooting</directory>
        <includes>
          <include>problems.md</include>
        </includes>
        <targetPath>dev/metallbj/controller/diagnosis/page</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
