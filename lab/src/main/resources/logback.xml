<!-- Logging for the tests of all modules, the demo and the benchmarks: warnings and errors, on standard error. -->
<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Warns about every beta API version, which includes those of MetalLB's resources. -->
  <logger name="io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils" level="error"/>
  <!-- Warns about closed WebSockets when a test stops the API server. -->
  <logger name="io.fabric8.kubernetes.client.jdkhttp.JdkWebSocketImpl" level="error"/>
  <root level="warn">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
