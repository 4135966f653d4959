package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.system.documents.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * The internals of amqp-client and pgjdbc can change in any version. After an upgrade of either, check what the
 * comments below state, and run {@code ./warren test --all}, which includes the older versions of Spring Boot's BOMs.
 */
class DependencyInternalsTest {

    private static final Pattern INTERNAL =
            Pattern.compile("com\\.rabbitmq\\.client\\.impl\\.|org\\.postgresql\\.(core|jdbc)\\.");

    private static final List<List<String>> ALLOWED = List.of(
            // amqp-client: every read, write and flush passes through the overridden methods (BoundedFramesIT,
            // BreakpointIT).
            List.of("BoundedFrames", "MessageAssembler", "Frames"),
            // amqp-client: a connection gets all of the factory's settings, and its shutdown notifies the consumers
            // (TlsIT, SilentBrokerIT).
            List.of("Connections", "ReconnectingConnection", "Tls"),
            // amqp-client: stored properties stay readable, and their size is that on the wire (WirePropertiesTest,
            // MessageSizeTest).
            List.of("WireProperties", "MessageSize"),
            // amqp-client: the types for credentials and metrics still link (tools/spring-versions).
            List.of("Login", "SpringAmqpAutoConfiguration"),
            // pgjdbc: the field lock and the methods PGStream.send… exist, and Warren's own begin stays open
            // (DriverIT, PipelineBeginIT).
            List.of("Driver", "DriverInternals", "StalledRequest"),
            // pgjdbc: another thread can inspect and abort a blocked connection (SilentDatabaseIT).
            List.of("ConnectionWatchdog", "SessionProbe", "Eviction"),
            // pgjdbc: the driver's transaction state follows the server's (BorrowedConnectionsIT, TransactionLeaseIT).
            List.of(
                    "BorrowedConnection",
                    "Timeouts",
                    "TransactionLease",
                    "TransactionState",
                    "TransactionEvents",
                    "MemoryDatabase"));

    @Test
    void only_the_listed_files_use_the_internals_of_the_client_and_the_driver() throws IOException {
        var using = new ArrayList<String>();
        for (Path file : Sources.ofProduct()) {
            if (INTERNAL.matcher(Files.readString(file)).find()) {
                using.add(file.getFileName().toString().replace(".java", ""));
            }
        }

        assertThat(using)
                .as("use the public API, or one of the listed files")
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(
                        ALLOWED.stream().flatMap(List::stream).toList());
    }
}
