<included>
    <!-- The lines of text.xml, in a file that is rotated by size. -->
    <conversionRule conversionWord="messageWithIds" class="dev.warren.edge.logging.MessageConverter" />

    <appender name="console" class="ch.qos.logback.core.rolling.RollingFileAppender">
        <file>${local.log.file}</file>
        <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
            <fileNamePattern>${local.log.file}.%i</fileNamePattern>
            <maxIndex>${local.log.rotated-files}</maxIndex>
        </rollingPolicy>
        <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
            <maxFileSize>${local.log.max-bytes}</maxFileSize>
            <checkIncrement>${local.log.check-interval:-1 second}</checkIncrement>
        </triggeringPolicy>
        <encoder>
            <pattern>%d{"yyyy-MM-dd'T'HH:mm:ss.SSS"} %-5level %-18logger{0} %messageWithIds</pattern>
        </encoder>
    </appender>
</included>
