<configuration>
    <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{0} %msg%n</pattern>
        </encoder>
    </appender>
    <logger name="dev.warren" level="INFO"/>
    <!-- Connections that tests cut on purpose. -->
    <logger name="com.zaxxer.hikari" level="ERROR"/>
    <logger name="com.rabbitmq.client" level="ERROR"/>
    <logger name="org.flywaydb" level="ERROR"/>
    <root level="WARN">
        <appender-ref ref="console"/>
    </root>
</configuration>
