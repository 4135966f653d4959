package dev.warren.system.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.warren.Event;
import dev.warren.Warren;
import dev.warren.WarrenBuilder;
import dev.warren.internal.amqp.ServiceNeeds;
import dev.warren.internal.spi.FrameworkHooks;
import dev.warren.messaging.requests.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MissingLinesTest {

    @Event("order.confirmed.v1")
    record Confirmed(String id) {}

    @Event("order.cancelled.v1")
    record Cancelled(String id) {}

    @Event("payment.captured.v1")
    record Captured(String id) {}

    @Event("points.earned.v1")
    record Earned(String id) {}

    @Event("points.spent.v1")
    record Spent(String id) {}

    private static final String FILE = """
            name: points
            noun: points
            run: java -jar points.jar
            consumes: [order.confirmed.v1]
            publishes: [points.earned.v1]
            """;

    @TempDir
    private Path folder;

    private static WarrenBuilder points() {
        return Warren.service("points").publishes(Earned.class).on(Confirmed.class, (it, transaction) -> {});
    }

    private MissingLines compare(String file, WarrenBuilder code) throws IOException {
        Files.writeString(folder.resolve("service.yml"), file);
        return new MissingLines(
                DescribedService.in(folder),
                ServiceNeeds.of(code.unwrap(FrameworkHooks.class).participant()));
    }

    @Test
    void what_the_broker_refuses_is_required() throws IOException {
        var otherExchange = compare(FILE, points().on(Captured.class, (it, transaction) -> {}));
        var handler = compare(
                FILE, points().handler("greet", Confirmed.class, it -> it.transactional((event, transaction) -> {})));
        var request = compare(
                FILE, points().answers(new Request<>("points.balance.v1", Earned.class, Earned.class), it -> it));

        assertThat(otherExchange.lines()).containsExactly("consumes: [order.confirmed.v1, payment.captured.v1]");
        assertThat(handler.lines()).containsExactly("handlers:", "  greet: [order.confirmed.v1]");
        assertThat(request.lines()).containsExactly("answers: [points.balance.v1]");
        assertThat(List.of(otherExchange, handler, request)).allMatch(MissingLines::areRequired);
    }

    @Test
    void what_the_broker_permits_is_only_advised() throws IOException {
        var missing = compare(FILE, points().publishes(Spent.class).on(Cancelled.class, (it, transaction) -> {}));

        assertThat(missing.lines())
                .containsExactly(
                        "consumes: [order.cancelled.v1, order.confirmed.v1]",
                        "publishes: [points.earned.v1, points.spent.v1]");
        assertThat(missing.areRequired()).isFalse();
        assertThat(compare(FILE, points().on(Earned.class, (it, transaction) -> {}))
                        .areRequired())
                .isFalse();
    }

    @Test
    void nothing_is_missing_once_the_lines_replace_the_old_ones() throws IOException {
        var code = points().publishes(Spent.class)
                .on(Captured.class, (it, transaction) -> {})
                .handler(Cancelled.class, it -> it.nonTransactional((event, message) -> {}));
        String lines = String.join("\n", compare(FILE, code).lines());

        assertThat(compare(FILE.substring(0, FILE.indexOf("consumes")) + lines, code)
                        .lines())
                .isEmpty();
    }
}
