<included>
    <conversionRule conversionWord="messageWithIds" class="dev.warren.edge.logging.MessageConverter" />

    <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <pattern>%d{"yyyy-MM-dd'T'HH:mm:ss.SSS"} %-5level %-18logger{0} %messageWithIds</pattern>
        </encoder>
    </appender>
</included>
