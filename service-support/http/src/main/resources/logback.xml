<configuration>
    <!-- EDGE_LOG_FORMAT: text or json. The property local.log.appender=file selects file.xml instead. -->
    <include resource="dev/warren/edge/logging/${local.log.appender:-${EDGE_LOG_FORMAT:-text}}.xml" />

    <turboFilter class="dev.warren.edge.logging.SensitiveLoggers" />

    <root level="INFO">
        <appender-ref ref="console" />
    </root>

    <logger name="com.zaxxer.hikari" level="WARN" />
    <logger name="io.netty" level="WARN" />
    <!-- Every certificate that was refused, at every attempt; messaging says it once, and what to do. -->
    <logger name="com.rabbitmq.client.impl.SocketFrameHandler" level="OFF" />
</configuration>
