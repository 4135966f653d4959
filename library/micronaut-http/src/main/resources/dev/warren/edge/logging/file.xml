<included>
    <!-- The lines of text.xml, in a file that is rotated by size. -->
    <property name="ABOUT" value="%replace( trace=%mdc{trace_id}){' trace=$', ''}%replace( order=%mdc{correlation_id}){' order=$', ''}%replace( request=%mdc{request_id}){' request=$', ''}" />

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
            <pattern>%d{"yyyy-MM-dd'T'HH:mm:ss.SSS"} %-5level %-18logger{0} %replace(%msg${ABOUT}){'[\x00-\x1F\x7F-\x9F]', '?'}%n</pattern>
        </encoder>
    </appender>
</included>
