<included>
    <!-- Ids, never payloads: a line is about an order or a request when it says so. -->
    <property name="ABOUT" value="%replace( trace=%mdc{trace_id}){' trace=$', ''}%replace( order=%mdc{correlation_id}){' order=$', ''}%replace( request=%mdc{request_id}){' request=$', ''}" />

    <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <!-- What strangers send ends up in messages, and must neither begin a line nor move a cursor. -->
            <pattern>%d{"yyyy-MM-dd'T'HH:mm:ss.SSS"} %-5level %-18logger{0} %replace(%msg${ABOUT}){'[\x00-\x1F\x7F-\x9F]', '?'}%n</pattern>
        </encoder>
    </appender>
</included>
