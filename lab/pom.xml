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
  <artifactId>metallb-lab</artifactId>
  <description>A cluster on one machine: API server, nodes as network namespaces, faults, probes.</description>

  <properties>
    <unused.models.scope>compile</unused.models.scope>
    <dist.dir>${project.build.directory}/lab</dist.dir>
    <!--
      Training saves only one CPU second for each component start, so it pays off only for a full test run.
    -->
    <training.skip>true</training.skip>
    <!-- No other module is being built by then, so the unit tests can use both cores of a small machine. -->
    <unit.forks>2</unit.forks>
    <!-- Integration tests mostly wait, so several JVMs share the machine. -->
    <integration.forks>3</integration.forks>
    <lab.jvm.flags>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC</lab.jvm.flags>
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
    <!-- Only orders the build: the AOT training runs that module's jar. -->
    <dependency>
      <groupId>dev.metallbj</groupId>
      <artifactId>metallb-image</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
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
    <dependency>
      <groupId>dev.metallbj</groupId>
      <artifactId>metallb-test-support</artifactId>
      <scope>compile</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <forkCount>${unit.forks}</forkCount>
        </configuration>
      </plugin>
      <!-- The class path of the demo and the benchmarks. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
      <!--
        Deletes AOT caches that are older than their jars. The start script would ignore them and the component would
        log a warning.
      -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>dist</id>
            <phase>none</phase>
          </execution>
          <!-- An execution that selects no test would otherwise report the failures of the previous build. -->
          <execution>
            <id>stale-summaries</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete>
                  <fileset dir="${project.build.directory}" includes="failsafe-reports/*summary*.xml"/>
                </delete>
              </target>
            </configuration>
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
                  <srcfileset dir="${maven.multiModuleProjectDirectory}/target/dist/controller/lib" erroronmissingdir="false"/>
                  <targetfileset dir="${maven.multiModuleProjectDirectory}/target/dist/controller" includes="aot/*" erroronmissingdir="false"/>
                </dependset>
                <dependset>
                  <srcfileset dir="${maven.multiModuleProjectDirectory}/target/dist/speaker/lib" erroronmissingdir="false"/>
                  <targetfileset dir="${maven.multiModuleProjectDirectory}/target/dist/speaker" includes="aot/*" erroronmissingdir="false"/>
                </dependset>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!--
        `make test` and `make dist` build the AOT caches, because the lab starts the components hundreds of times.
      -->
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
              <executable>${maven.multiModuleProjectDirectory}/image/train-dist.sh</executable>
            </configuration>
          </execution>
          <!-- The lab is built last, so the reports of all modules exist by now. -->
          <execution>
            <id>test-summary</id>
            <goals>
              <goal>exec</goal>
            </goals>
            <phase>post-integration-test</phase>
            <configuration>
              <skip>${skipTests}</skip>
              <executable>${java.launcher}</executable>
              <classpathScope>compile</classpathScope>
              <commandlineArgs>-classpath %classpath dev.metallbj.lab.report.TestSummary ${maven.build.timestamp}</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <!-- `make test` and `make test-remaining`. Timing-sensitive tests run last, one at a time. -->
    <profile>
      <id>integration</id>
      <properties>
        <!-- A tag expression; -Dgroups=chart narrows both executions. -->
        <groups>any() | none()</groups>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>integration</id>
                <configuration>
                  <forkCount>${integration.forks}</forkCount>
                </configuration>
              </execution>
              <execution>
                <id>alone</id>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
                <configuration>
                  <groups>alone &amp; (${groups})</groups>
                  <excludedGroups>e2e,${omitted.groups}</excludedGroups>
                  <summaryFile>${project.build.directory}/failsafe-reports/summary-alone.xml</summaryFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- `make coverage` -->
    <profile>
      <id>coverage</id>
      <!-- The report covers only direct dependencies. -->
      <dependencies>
        <dependency>
          <groupId>dev.metallbj</groupId>
          <artifactId>metallb-memberlist</artifactId>
        </dependency>
        <dependency>
          <groupId>dev.metallbj</groupId>
          <artifactId>metallb-crds</artifactId>
        </dependency>
        <dependency>
          <groupId>dev.metallbj</groupId>
          <artifactId>metallb-runtime</artifactId>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>report</id>
                <goals>
                  <goal>report-aggregate</goal>
                </goals>
                <phase>verify</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- `make e2e`: needs the image. -->
    <profile>
      <id>e2e</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>e2e</id>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
                <configuration>
                  <groups>e2e</groups>
                  <excludedGroups>${omitted.groups}</excludedGroups>
                  <summaryFile>${project.build.directory}/failsafe-reports/summary-e2e.xml</summaryFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- `make test-release`: needs the images of both architectures and of the previous release. -->
    <profile>
      <id>release-tests</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>release</id>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
                <configuration>
                  <groups>release &amp; !alone &amp; !e2e</groups>
                  <forkCount>${integration.forks}</forkCount>
                  <summaryFile>${project.build.directory}/failsafe-reports/summary-release.xml</summaryFile>
                </configuration>
              </execution>
              <execution>
                <id>release-alone</id>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
                <configuration>
                  <groups>release &amp; (alone | e2e)</groups>
                  <summaryFile>${project.build.directory}/failsafe-reports/summary-release-alone.xml</summaryFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- `make soak` -->
    <profile>
      <id>soak</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>soak</id>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
                <configuration>
                  <groups>soak</groups>
                  <summaryFile>${project.build.directory}/failsafe-reports/summary-soak.xml</summaryFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Builds the components and runs the demo: mvn package -Pdemo -DskipTests [-Ddemo.args=...] -->
    <profile>
      <id>demo</id>
      <properties>
        <demo.args/>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>demo</id>
                <goals>
                  <goal>exec</goal>
                </goals>
                <phase>package</phase>
                <configuration>
                  <executable>${java.launcher}</executable>
                  <classpathScope>compile</classpathScope>
                  <commandlineArgs>${lab.jvm.flags} -classpath %classpath dev.metallbj.lab.demo.Demo ${demo.args}</commandlineArgs>
                  <workingDirectory>${maven.multiModuleProjectDirectory}</workingDirectory>
                  <inheritIo>true</inheritIo>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Builds the components and runs benchmarks: mvn package -Pbench -DskipTests [-Dbench.args=...] -->
    <profile>
      <id>bench</id>
      <properties>
        <bench.args/>
        <bench.dist>${maven.multiModuleProjectDirectory}/target/dist</bench.dist>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>bench</id>
                <goals>
                  <goal>exec</goal>
                </goals>
                <phase>package</phase>
                <configuration>
                  <executable>${java.launcher}</executable>
                  <classpathScope>compile</classpathScope>
                  <commandlineArgs>${lab.jvm.flags} -Dmetallb.dist=${bench.dist} -classpath %classpath dev.metallbj.lab.bench.Bench ${bench.args}</commandlineArgs>
                  <workingDirectory>${maven.multiModuleProjectDirectory}</workingDirectory>
                  <inheritIo>true</inheritIo>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
