<included>
    <!-- For whatever collects logs: an object a line. -->
    <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <encoder class="net.logstash.logback.encoder.LogstashEncoder">
            <jsonFactoryDecorator class="dev.warren.edge.logging.JsonEscapes" />
            <timeZone>UTC</timeZone>
            <fieldNames>
                <timestamp>timestamp</timestamp>
                <version>[ignore]</version>
                <levelValue>[ignore]</levelValue>
                <thread>thread</thread>
                <logger>logger</logger>
                <stackTrace>stack_trace</stackTrace>
            </fieldNames>
            <mdcKeyFieldName>correlation_id=order_id</mdcKeyFieldName>
        </encoder>
    </appender>
</included>
