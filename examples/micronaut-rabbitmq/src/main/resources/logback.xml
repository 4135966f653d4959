<configuration>
    <!-- Text from a client must not start a line or reverse the text after it. A stack trace keeps its own layout. -->
    <property name="UNSAFE" value="[\p{Cc}\u2028-\u202e\u2066-\u2069]"/>
    <property name="LAYOUT" value="\t|\r?\n(\t|Caused by: |\z)"/>
    <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
            <pattern>%d %-5level %logger{0} %replace(%msg){'${UNSAFE}','?'}%n%replace(%ex){'(?!${LAYOUT})${UNSAFE}','?'}%nopex</pattern>
        </encoder>
    </appender>
    <root level="info"><appender-ref ref="console"/></root>
</configuration>
