<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.metallbj</groupId>
    <artifactId>metallb-java</artifactId>
    <version>0.2.0</version>
  </parent>
  <artifactId>metallb-lab</artifactId>
  <description>A cluster on one machine: API server, nodes as network namespaces, faults, probes.</description>

  <properties>
    <unused.models.scope>compile</unused.models.scope>
    <dist.dir>${project.build.directory}/lab</dist.dir>
    <!-- A training run costs 35 CPU-seconds, and a program that starts with its AOT cache spares one: worth it for all tests, not for a few. -->
    <training.skip>true</training.skip>
    <!-- make e2e sets it to false; those tests need the image, and minutes. -->
    <e2e.skip>true</e2e.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.metallbj</groupId>
      <artifactId>metallb-controller</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.metallbj</groupId>
      <artifactId>metallb-speaker</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers-k3s</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- JMH writes the loops around its benchmarks. What is generated lies below target, where error_prone and NullAway do not look. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${jmh.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <!-- The class path of the demo and the benchmarks. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
      <!-- An AOT cache ends with the jars that it was made of; the start script would leave it alone and the program warn. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>dist</id>
            <phase>none</phase>
          </execution>
          <execution>
            <id>stale-caches</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <dependset>
                  <srcfileset dir="${maven.multiModuleProjectDirectory}/target/dist/controller/lib"/>
                  <targetfileset dir="${maven.multiModuleProjectDirectory}/target/dist/controller" includes="aot/*"/>
                </dependset>
                <dependset>
                  <srcfileset dir="${maven.multiModuleProjectDirectory}/target/dist/speaker/lib"/>
                  <targetfileset dir="${maven.multiModuleProjectDirectory}/target/dist/speaker" includes="aot/*"/>
                </dependset>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- `make test` and `make dist` train: the lab starts programs hundreds of times. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>training</id>
            <goals>
              <goal>exec</goal>
            </goals>
            <phase>process-classes</phase>
            <configuration>
              <skip>${training.skip}</skip>
              <executable>${java.home}/bin/java</executable>
              <classpathScope>compile</classpathScope>
              <commandlineArgs>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC -classpath %classpath dev.metallbj.lab.training.Training</commandlineArgs>
              <workingDirectory>${maven.multiModuleProjectDirectory}</workingDirectory>
              <!-- Without the caches everything works too, only slower; what is missing has been printed. -->
              <successCodes>
                <successCode>0</successCode>
                <successCode>2</successCode>
              </successCodes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Most of these tests wait most of the time, so two JVMs share the machine. What looks at milliseconds has it alone afterwards. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <excludedGroups>alone,e2e</excludedGroups>
              <forkCount>2</forkCount>
            </configuration>
          </execution>
          <execution>
            <id>alone</id>
            <phase>test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>alone</groups>
            </configuration>
          </execution>
          <execution>
            <id>e2e</id>
            <phase>test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>e2e</groups>
              <skip>${e2e.skip}</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
