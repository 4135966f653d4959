package dev.warren;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.warren.Workshop.Step;
import dev.warren.messaging.NonRetryableException;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OrderedBatchesIT {

    @AutoClose
    private final Workshop workshop = new Workshop();

    private final Set<Step> failing = ConcurrentHashMap.newKeySet();

    OrderedBatchesIT() throws SQLException {}

    private Warren start() throws InterruptedException {
        return workshop.start(workshop.service()
                .handler(
                        Step.class,
                        it -> it.batch(20, ofSeconds(1)).transactional((step, transaction) -> {
                            if (failing.contains(step)) {
                                throw new NonRetryableException("not now");
                            }
                            Workshop.store(transaction, step.subject() + " " + step.number());
                        })));
    }

    private void publish(int subjects, int numbers) throws SQLException {
        workshop.publish(IntStream.range(0, subjects * numbers)
                .mapToObj(i -> new Step("s" + i % subjects, i / subjects))
                .toArray());
    }

    private void awaitInOrder(int subjects, int numbers) throws SQLException {
        List<String> done = await().until(workshop::done, it -> it.size() == subjects * numbers);
        for (int subject = 0; subject < subjects; subject++) {
            String prefix = "s" + subject + " ";
            assertThat(done)
                    .filteredOn(it -> it.startsWith(prefix))
                    .isEqualTo(IntStream.range(0, numbers)
                            .mapToObj(i -> prefix + i)
                            .toList());
        }
    }

    @Test
    void events_of_different_subjects_share_a_transaction() throws Exception {
        start();
        publish(100, 4);

        awaitInOrder(100, 4);
        assertThat(workshop.texts("select distinct xmin::text from inbox")).hasSizeLessThan(300);
    }

    @Test
    void two_instances_keep_the_order_of_few_busy_subjects() throws Exception {
        start();
        start();
        publish(3, 60);

        awaitInOrder(3, 60);
        assertThat(workshop.texts("select message_id from held_events")).isEmpty();
    }

    @Test
    void a_failure_in_a_batch_holds_back_only_its_subject() throws Exception {
        failing.add(new Step("s2", 1));
        Warren warren = start();
        publish(10, 5);

        var letter = workshop.awaitDeadLetters(1).getFirst();
        await().until(() -> workshop.done().size() == 46);
        assertThat(workshop.done()).filteredOn(it -> it.startsWith("s2 ")).containsExactly("s2 0");

        failing.clear();
        warren.deadLetters().redrive(letter.id(), false, "operator");
        awaitInOrder(10, 5);
    }
}
