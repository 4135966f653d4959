package dev.warren.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the manual shows is what was compiled. */
class ReadmeTest {

    private static final Path PROJECT = Path.of("../..");

    @ParameterizedTest
    @CsvSource({
        "README.md, library/core/src/test/java/dev/warren/ReadmeExampleIT.java",
        "docs/getting-started/replay-a-fixture.md, examples/loyalty/src/test/java/com/example/loyalty/PointsTest.java",
        "docs/shop/events.md, order-service/src/test/java/dev/warren/orders/RabbitListenerIT.java",
        "docs/library/quickstart.md, examples/plain-java/src/main/java/com/example/shop/Shop.java",
        "docs/library/production.md, library/core/src/test/java/dev/warren/BrokerCheckIT.java",
        "docs/library/handlers.md, library/core/src/test/java/dev/warren/Tenant.java",
        "docs/shop/registry.md, library/streams/src/test/java/dev/warren/extras/streams/Stock.java",
        "docs/library/frameworks.md, examples/micronaut/src/main/java/com/example/shop/Orders.java",
        "docs/library/sagas.md, library/core/src/test/java/dev/warren/internal/saga/MatchByCommandTest.java",
        "docs/library/frameworks.md, library/spring-boot/src/test/java/dev/warren/spring/trips/Trips.java",
        "docs/library/console.md, library/spring-boot/src/test/java/dev/warren/spring/console/ResourceServerConsole.java",
        "docs/library/saga-processes.md, library/simulation/src/test/java/dev/warren/simulation/processes/CreateOrder.java",
        "docs/library/saga-processes.md, library/simulation/src/test/java/dev/warren/simulation/processes/BuyersRemorse.java",
        "docs/library/saga-processes.md, library/simulation/src/test/java/dev/warren/simulation/processes/ShippingPolicy.java",
        "docs/library/saga-processes.md, library/simulation/src/test/java/dev/warren/simulation/processes/SecondCarrier.java",
        "docs/library/saga-processes.md, library/simulation/src/test/java/dev/warren/simulation/processes/Reservation.java",
        "docs/library/saga-processes.md, library/simulation/src/test/java/dev/warren/simulation/processes/Approval.java",
        "docs/library/saga-processes.md, library/simulation/src/test/java/dev/warren/simulation/processes/Subscription.java",
        "docs/library/saga-processes.md, library/simulation/src/test/java/dev/warren/simulation/Trips.java",
        "docs/library/testing.md, library/core/src/test/java/dev/warren/TestKitExampleIT.java",
        "docs/library/testing.md, library/simulation/src/test/java/dev/warren/simulation/SagaVerifierTest.java",
        "docs/library/testing.md, library/simulation/src/test/java/dev/warren/simulation/SagaDefinitionsTest.java",
        "docs/library/frameworks.md, examples/spring-boot/src/main/java/com/example/shop/Orders.java"
    })
    void a_service_in_the_manual_is_one_that_is_compiled(String page, String source) throws IOException {
        assertThat(Files.readString(PROJECT.resolve(page)))
                .as("%s must contain the marked region of %s. Copy it over", page, source)
                .contains("```java\n" + region(Files.readString(PROJECT.resolve(source))) + "```");
    }

    private static String region(String source) {
        return source.substring(
                        source.indexOf("// manual:begin\n") + "// manual:begin\n".length(),
                        source.indexOf("// manual:end"))
                .stripIndent();
    }
}
