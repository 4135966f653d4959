package com.example.stacks;

import static com.example.stacks.TestApplication.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.stacks.Messages.Booked;
import com.example.stacks.Messages.Money;
import com.example.stacks.Messages.Priced;
import com.example.stacks.Messages.Task;
import dev.warren.fixtures.TestSeed;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the tables of {@code @RabbitListener} and {@code @WarrenListener}, with the old and the moved publisher. */
class MicronautDifferentialTest {
    private static final long SEED = TestSeed.of(MicronautDifferentialTest.class);

    private final Random random = new Random(SEED);
    private final List<Booked> bookings = Stream.generate(() -> Booked.sample(random)).limit(20).toList();
    private final Priced priced = new Priced("A-7", new Money(random.nextInt(100_000)));
    private final List<Task> tasks = Stream.of(Rule.values()).map(Task::new).toList();

    @Test
    void moving_from_micronaut_rabbitmq_changes_no_result() throws Exception {
        try (var application = new TestApplication(BeforeAndAfter.ENVIRONMENT, Map.of("warren.json", "application-for-existing"))) {
            var client = application.context.getBean(BeforeAndAfter.Client.class);
            bookings.forEach(client::send);
            client.send(priced);
            tasks.forEach(client::send);
            List<String> expected = awaitBefore(application);

            assertThat(awaitAfter(application)).as("moved listener, seed %s", SEED).isEqualTo(expected);
            assertThat(expected).contains("transactional CHANGES_AN_ENTITY", "plain FAILS").doesNotContain("transactional FAILS");
            assertThat(application.query("select reason from dead_letters where handler like '%transactional'"))
                    .as("one for each rule that rolls back")
                    .hasSize(5);

            application.query("truncate note");
            application.inTransaction(() -> bookings.forEach(application.template::publish));
            application.inTransaction(() -> application.template.publish(priced));
            for (Task task : tasks) {
                application.inTransaction(() -> application.template.publish(task));
                // Events that wait together may be sent in any order.
                application.warren().awaitIdle(LIMIT);
            }

            assertThat(awaitBefore(application)).as("moved publisher, seed %s", SEED).isEqualTo(expected);
            assertThat(awaitAfter(application)).as("both moved, seed %s", SEED).isEqualTo(expected);
        }
    }

    private List<String> awaitBefore(TestApplication application) throws SQLException {
        await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(application.notes("before Booked")).hasSameSizeAs(bookings);
            assertThat(application.notes("before Priced")).hasSize(1);
            assertThat(application.notes("before ")).contains("plain LAST", "transactional LAST");
        });
        return application.notes("before ");
    }

    private static List<String> awaitAfter(TestApplication application) throws InterruptedException, SQLException {
        application.warren().awaitIdle(LIMIT);
        return application.notes("after ");
    }
}
