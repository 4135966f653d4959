package dev.warren;

import static dev.warren.Workshop.store;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import dev.warren.Workshop.Job;
import dev.warren.Workshop.Note;
import dev.warren.local.Await;
import dev.warren.messaging.Retries;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Handlers that name their own queues. */
@Tag("slow")
class ReservedQueuesIT {

    private final Workshop workshop = new Workshop();
    private final BrokerSetup broker = new BrokerSetup(workshop.vhost);
    private final Channel channel = broker.channel();
    private final AtomicBoolean isBroken = new AtomicBoolean(true);
    private final List<String> expected = new ArrayList<>();

    ReservedQueuesIT() throws Exception {
        for (String queue : List.of("opened", "reopened", "closed", "east", "west")) {
            channel.queueDeclare(queue, true, false, false, null);
        }
        workshop.execute("alter table done drop constraint done_name_key");
    }

    @AfterEach
    void close() throws InterruptedException {
        broker.close();
        workshop.close();
    }

    private void send(String queue, @Nullable String id, Class<?> type, String name) throws IOException {
        var properties = new BasicProperties.Builder().messageId(id).headers(Map.of("__TypeId__", type.getName()));
        channel.basicPublish("", queue, properties.build(), ("{\"name\":\"" + name + "\"}").getBytes(UTF_8));
    }

    private Warren.Handler<Job> storing(String verb) {
        return (job, transaction) -> {
            if ((job.name().equals("broken") && isBroken.get())
                    || (job.name().startsWith("flaky") && transaction.message().attempt() == 1)) {
                throw new IllegalStateException("not now");
            }
            store(transaction, verb + " " + job.name());
        };
    }

    private Consumer<HandlerBuilder<Job>> storing(String verb, String... queues) {
        return it -> it.queues(queues)
                .retries(Retries.times(1, Duration.ofMillis(10)))
                .transactional(storing(verb));
    }

    private void awaitAlsoDone(Warren warren, String... more) throws SQLException, InterruptedException {
        expected.addAll(List.of(more));
        await().until(() -> workshop.done().size() >= expected.size());
        warren.awaitIdle(Await.LIMIT);
        assertThat(workshop.done()).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void each_handler_gets_only_its_queues_messages_also_after_retries_redrives_and_a_pause() throws Exception {
        send("closed", "0", Job.class, "broken");
        Warren before = workshop.start(workshop.service()
                .consumes(Job.class, from -> from.queue("closed"))
                .retries(Job.class, Retries.NONE)
                .on(Job.class, storing("before")));
        workshop.awaitDeadLetters(1);
        workshop.publish(new Job("history"), new Note("history"));
        before.awaitIdle(Await.LIMIT);
        before.close();
        Warren warren = workshop.start(workshop.service()
                .catchesUp()
                .handler("open", Job.class, storing("open", "opened", "reopened"))
                .handler("close", Job.class, storing("close", "closed"))
                .handler(
                        "close",
                        Note.class,
                        it -> it.queues("closed")
                                .transactional((note, transaction) -> store(transaction, "note " + note.name())))
                .on(Job.class, storing("event")));

        for (String queue : List.of("opened", "opened", "reopened", "closed")) {
            send(queue, "1", Job.class, "one id");
        }
        send("opened", null, Job.class, "no id");
        send("opened", null, Job.class, "no id");
        send("closed", "2", Note.class, "other class");
        send("closed", "3", Job.class, "flaky");
        send("reopened", "4", Job.class, "broken");
        workshop.publish(new Job("published"));
        awaitAlsoDone(
                warren,
                "open one id",
                "open one id",
                "close one id",
                "open no id",
                "open no id",
                "note other class",
                "close flaky",
                "event published",
                "event history");

        var letters = workshop.awaitDeadLetters(2);
        isBroken.set(false);
        for (var letter : letters) {
            warren.deadLetters().redrive(letter.id(), false, "operator");
        }
        awaitAlsoDone(warren, "close broken", "open broken");

        warren.pause("close");
        await().until(() -> channel.consumerCount("closed") == 0);
        send("closed", "5", Job.class, "paused");
        await().until(() -> channel.messageCount("closed") == 1);
        warren.resume("close");
        awaitAlsoDone(warren, "close paused");
        assertThat(warren.health()).doesNotContainKey("gap");
    }

    @Test
    void instances_with_a_queue_each_all_handle_a_message_and_keep_their_own_retries() throws Exception {
        workshop.start(workshop.service().handler("evict", Job.class, storing("east", "east")));
        Warren west = workshop.start(workshop.service().handler("evict", Job.class, storing("west", "west")));

        for (int id = 0; id < 4; id++) {
            for (String queue : List.of("east", "west")) {
                send(queue, "id " + id, Job.class, "flaky " + id);
                expected.add(queue + " flaky " + id);
            }
        }

        awaitAlsoDone(west);
    }
}
