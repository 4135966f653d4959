package dev.warren.versions.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.fixtures.TestSeed;
import dev.warren.local.TestBroker;
import dev.warren.local.TestDatabase;
import dev.warren.spring.WarrenTemplate;
import dev.warren.versions.differential.SharedQueue.Emptied;
import dev.warren.versions.differential.SharedQueue.Filled;
import dev.warren.versions.differential.SharedQueue.Viewed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs the same listeners under {@code @RabbitListener} and under {@code @WarrenListener}, and compares their tables.
 * {@code -Dwarren.long=true} adds scenarios and converters, and {@code -Dwarren.seed} generates other event classes.
 */
class DifferentialTest {
    private static final boolean LONG = Boolean.getBoolean("warren.long");
    private static final long SEED = TestSeed.of(DifferentialTest.class);

    @Test
    void moving_from_spring_amqp_changes_no_result_silently(@TempDir Path folder) throws Exception {
        List<Scenario> scenarios = Scenario.generate(LONG ? 60 : 24, SEED);
        var counts = new EnumMap<Verdict, Integer>(Verdict.class);
        var wrong = new ArrayList<String>();
        ClassLoader original = Thread.currentThread().getContextClassLoader();
        try (var generated = Sources.compile(scenarios, folder)) {
            Thread.currentThread().setContextClassLoader(generated);
            for (Converter converter : List.of(Converter.values()).subList(0, LONG ? Converter.values().length : 2)) {
                var before = new Run(scenarios, converter, false).results();
                var after = new Run(scenarios, converter, true).results();
                for (Scenario it : scenarios) {
                    Verdict verdict = Verdict.of(it, before.get(it), after.get(it));
                    counts.merge(verdict, 1, Integer::sum);
                    if (!verdict.isRight()) {
                        wrong.add("%n%s with %s: %s%nbefore: %s%nafter: %s%n"
                                .formatted(verdict, converter, it, before.get(it), after.get(it)));
                    }
                }
            }
        } finally {
            Thread.currentThread().setContextClassLoader(original);
        }

        System.out.println("Verdicts: " + counts);
        assertThat(wrong).as("seed %s, %s", SEED, counts).isEmpty();
        assertThat(counts.get(Verdict.SAME)).isGreaterThan(counts.getOrDefault(Verdict.BOTH_REJECT, 0));
    }

    @Test
    void listeners_select_by_the_same_headers_whichever_side_has_moved() throws Exception {
        List<Object> events = List.of(Filled.sample("a"), new Emptied("a"), new Viewed("b"), Filled.sample("b"));
        try (var vhost = TestBroker.freshVhost();
                var context = new SpringApplicationBuilder(SharedQueue.class)
                        .web(WebApplicationType.NONE)
                        .run(Run.arguments(TestDatabase.fresh(), vhost))) {
            var warren = context.getBean(WarrenTemplate.class);
            warren.warren().awaitBroker(Run.LIMIT);
            events.forEach(it -> context.getBean(RabbitTemplate.class).convertAndSend(SharedQueue.EXCHANGE, "", it));
            List<String> expected = takeBefore(events);
            assertThat(expected).hasSize(5);
            assertThat(takeAfter(warren)).as("moved listeners").isEqualTo(expected);

            context.getBean(TransactionTemplate.class).executeWithoutResult(it -> events.forEach(warren::publish));

            assertThat(takeBefore(events)).as("moved publisher").isEqualTo(expected);
            assertThat(takeAfter(warren)).as("both moved").isEqualTo(expected);
            assertThat(context.getBean(JdbcTemplate.class).queryForList("select reason from dead_letters", String.class))
                    .as("the messages that the default handlers skip")
                    .hasSize(6)
                    .allMatch(it -> it.contains("no event is declared"));
        }
    }

    private static List<String> takeBefore(List<Object> events) {
        await().atMost(Run.LIMIT).until(() -> SharedQueue.before.size() == 2 * events.size());
        return take(SharedQueue.before);
    }

    private static List<String> takeAfter(WarrenTemplate warren) throws InterruptedException {
        warren.warren().awaitIdle(Run.LIMIT);
        return take(SharedQueue.after);
    }

    private static List<String> take(List<String> calls) {
        List<String> handled = calls.stream().filter(it -> !it.equals("skipped")).sorted().toList();
        calls.clear();
        return handled;
    }
}
