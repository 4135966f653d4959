package dev.warren.system.chaos;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.GetResponse;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Versions;
import dev.warren.local.Await;
import dev.warren.local.errors.LocalException;
import dev.warren.system.chaos.runner.Fault;
import dev.warren.system.check.Traffic;
import dev.warren.system.replay.JournalSource;
import dev.warren.system.replay.Replay;
import dev.warren.system.replay.Selection;
import dev.warren.system.replay.StoredMessage;
import dev.warren.system.replay.Target;
import dev.warren.system.rig.Broker;
import dev.warren.system.topology.ApprovalAnswers;
import dev.warren.system.topology.SystemTopology;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** The faults of messages and bindings. They use the administrator, who may write to every queue. */
record MessageFaults(Broker broker, Consumer<Traffic.Poison> poisoned, Random random) {
    private static final Duration RECENT = Duration.ofSeconds(20);
    private static final Duration CONFIRM = Duration.ofSeconds(10);
    private static final Duration BOUND_AGAIN = Duration.ofSeconds(60);
    private static final int SOME = 20;
    private static final int MOST_COPIES = 10;

    private interface Work {
        void on(Channel channel) throws Exception;
    }

    private Fault.Step work(Work work) {
        return () -> {
            try (Connection connection = broker.administrator().newConnection("chaos");
                    Channel channel = connection.createChannel()) {
                channel.confirmSelect();
                work.on(channel);
                channel.waitForConfirmsOrDie(CONFIRM.toMillis());
            }
        };
    }

    /** Publishes copies of recent events, in a random order. */
    Fault duplicated(String service) {
        Participant consumer = participant(service);
        return Fault.once(work(channel -> {
            List<StoredMessage> events = consumed(consumer, Instant.now().minus(RECENT));
            var copies = new ArrayList<StoredMessage>();
            for (StoredMessage event : events.subList(Math.max(0, events.size() - SOME), events.size())) {
                copies.addAll(Collections.nCopies(random.nextInt(2, MOST_COPIES + 1), event));
            }
            Collections.shuffle(copies, random);
            for (StoredMessage copy : copies) {
                channel.basicPublish("", consumer.queue(), true, copy.properties(), copy.body());
            }
        }));
    }

    /** Shuffles the waiting messages. Each copy is confirmed before its original is acknowledged. */
    Fault shuffled(String service) {
        Participant consumer = participant(service);
        return Fault.once(work(channel -> {
            var taken = new ArrayList<GetResponse>();
            Await.until(RECENT.dividedBy(10), () -> take(channel, consumer.queue(), taken) >= SOME);
            Collections.shuffle(taken, random);
            for (GetResponse message : taken) {
                channel.basicPublish("", consumer.queue(), true, message.getProps(), message.getBody());
            }
            channel.waitForConfirmsOrDie(CONFIRM.toMillis());
            for (GetResponse message : taken) {
                channel.basicAck(message.getEnvelope().getDeliveryTag(), false);
            }
        }));
    }

    private static int take(Channel channel, String queue, List<GetResponse> taken) {
        try {
            GetResponse message = channel.basicGet(queue, false);
            while (message != null) {
                taken.add(message);
                message = taken.size() < SOME ? channel.basicGet(queue, false) : null;
            }
            return taken.size();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param target the service and what is wrong, such as {@code order-service/MALFORMED_JSON} */
    Fault poison(String target) {
        Participant consumer = participant(target.substring(0, target.indexOf('/')));
        var poison = Poison.valueOf(target.substring(target.indexOf('/') + 1));
        return Fault.once(work(channel -> {
            var bad = poison.create(consumer, random);
            poisoned.accept(new Traffic.Poison(consumer.name(), bad.properties().getMessageId()));
            channel.basicPublish(
                    "", consumer.queue(), true, bad.properties(), bad.body().getBytes(StandardCharsets.UTF_8));
        }));
    }

    /** Deletes a binding, which the service must restore. The missed events are then replayed from the journal. */
    Fault unbound(String service) {
        Participant consumer = participant(service);
        List<Participant.Binding> kept = consumer.bindings().stream()
                .filter(binding -> !SystemTopology.personal().contains(binding.routingKey()))
                // Without approvers, order-service does not need these bindings.
                .filter(binding -> !ApprovalAnswers.TYPES.contains(binding.routingKey()))
                .toList();
        Participant.Binding binding = kept.get(random.nextInt(kept.size()));
        Instant from = Instant.now();
        return new Fault(
                work(channel -> {
                    channel.queueUnbind(consumer.queue(), binding.exchange(), Versions.wildcard(binding.routingKey()));
                    channel.queueUnbind(consumer.queue(), binding.exchange(), binding.routingKey());
                }),
                work(channel -> {
                    if (!Await.until(BOUND_AGAIN, () -> isBound(consumer, binding))) {
                        throw new LocalException(
                                "NOT_BOUND_AGAIN",
                                "%s did not restore the binding of %s to %s within %s"
                                        .formatted(service, consumer.queue(), binding, BOUND_AGAIN));
                    }
                    replay(consumer, Selection.between(from.minus(RECENT), Instant.now()))
                            .send(sent -> {});
                }));
    }

    private boolean isBound(Participant consumer, Participant.Binding binding) {
        return broker.admin().bindings(broker.vhost()).stream()
                .anyMatch(there -> there.destination().equals(consumer.queue())
                        && there.source().equals(binding.exchange())
                        && there.routingKey().equals(binding.routingKey()));
    }

    private List<StoredMessage> consumed(Participant consumer, Instant since) throws InterruptedException {
        var consumed = new ArrayList<StoredMessage>();
        new JournalSource(broker.administrator(), since).each(event -> {
            if (consumer.consumes().contains(event.type())) {
                consumed.add(event);
            }
        });
        return consumed;
    }

    private Replay replay(Participant consumer, Selection selection) {
        var source = new JournalSource(broker.administrator(), selection.from());
        return new Replay(broker.administrator(), source, selection, new Target(consumer, true));
    }

    private static Participant participant(String service) {
        return SystemTopology.PARTICIPANTS.stream()
                .filter(participant -> participant.name().equals(service))
                .findFirst()
                .orElseThrow();
    }
}
