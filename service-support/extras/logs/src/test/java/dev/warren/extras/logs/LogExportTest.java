package dev.warren.extras.logs;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.warren.local.internal.system.Command;
import dev.warren.local.internal.system.Ports;
import io.micronaut.context.ApplicationContext;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** A process that is set up as a container is, and a collector that reads OTLP with the protocol's own classes. */
class LogExportTest {

    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";

    static final class Program {
        public static void main(String[] arguments) {
            var context = ApplicationContext.run();
            MDC.put("trace_id", TRACE);
            MDC.put("correlation_id", "o1");
            LoggerFactory.getLogger("some.talker.Loud").debug("last words", new IOException("x".repeat(300) + " gone"));
            LoggerFactory.getLogger("some.Quiet").debug("unwanted");
            // A stop waits two seconds, which a busy machine may not be content with.
            ((OpenTelemetrySdk) context.getBean(OpenTelemetry.class))
                    .getSdkLoggerProvider()
                    .forceFlush()
                    .join(1, TimeUnit.MINUTES);
            context.close();
            System.exit(0);
        }
    }

    @Test
    void lines_of_the_level_given_at_the_start_reach_console_and_collector_with_their_trace() throws IOException {
        var batches = new CopyOnWriteArrayList<ResourceLogs>();
        var collector = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/otlp/v1/logs", call -> {
            batches.addAll(
                    ExportLogsServiceRequest.parseFrom(call.getRequestBody()).getResourceLogsList());
            call.sendResponseHeaders(204, -1);
            call.close();
        });
        collector.start();
        try {
            var ran = run("http://127.0.0.1:" + collector.getAddress().getPort() + "/otlp/v1/logs");
            assertThat(ran.lines())
                    .as(ran.tail())
                    .anySatisfy(it -> assertThat(it).contains("last words", "\"service\":\"shop\""));
        } finally {
            collector.stop(0);
        }

        assertThat(batches.getFirst().getResource().toString()).contains("service.name", "shop");
        assertThat(batches.stream()
                        .flatMap(it -> it.getScopeLogsList().stream())
                        .filter(it -> it.getScope().getName().startsWith("some."))
                        .flatMap(it -> it.getLogRecordsList().stream()))
                .singleElement()
                .satisfies(line -> {
                    assertThat(line.getSeverityText()).isEqualTo("DEBUG");
                    assertThat(line.getBody().getStringValue()).contains("last words", " gone", "Program.main");
                    assertThat(line.getAttributesList())
                            .map(it -> it.getKey() + "=" + it.getValue().getStringValue())
                            .contains("trace_id=" + TRACE, "order_id=o1");
                });
    }

    private static Command.Outcome run(String collector) {
        return new Command(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Program.class.getName()),
                        Map.of(
                                "MICRONAUT_APPLICATION_NAME",
                                "shop",
                                "RABBITMQ_URI",
                                "amqp://127.0.0.1:" + Ports.anyFree(),
                                "EDGE_LOG_FORMAT",
                                "json",
                                "LOGGER_LEVELS_SOME_TALKER",
                                "DEBUG",
                                "OTEL_LOGS_EXPORTER",
                                "otlp",
                                "OTEL_EXPORTER_OTLP_LOGS_ENDPOINT",
                                collector))
                .run();
    }
}
