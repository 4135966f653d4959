package dev.warren.messaging.handlers;

import dev.warren.messaging.Participant;
import dev.warren.messaging.batch.Routed;
import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.Headers;
import dev.warren.messaging.broker.Link;
import dev.warren.messaging.deadletters.DeadLetter;
import dev.warren.messaging.events.EventMessages;
import dev.warren.messaging.events.Heard;
import dev.warren.messaging.events.PlainMessages;
import dev.warren.messaging.events.Replays;
import dev.warren.messaging.handlers.Outages.AbandonedException;
import dev.warren.messaging.inbox.Recipient;
import dev.warren.messaging.retry.FailedMessages.Failure;
import dev.warren.messaging.retry.UnknownTypes;
import io.opentelemetry.api.trace.Span;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the handler of each delivery. A delivery that has none here is forwarded, postponed or parked on the router's
 * own thread, so that it neither waits for a handler nor delays one. Thread-safe.
 */
final class Router {

    private static final Logger log = LoggerFactory.getLogger(Router.class);

    private interface Job {
        void run() throws AbandonedException;
    }

    private final Environment environment;
    private final Participant service;
    private final EventMessages<?> messages;
    private final UnknownTypes unknownTypes;
    private final Map<String, List<HandlerDefinition>> handlersByType;
    private final Map<String, String> namesByQueue = new HashMap<>();
    private final Settlement settlement;
    private final Acknowledgements acknowledgements;
    private final Consumer<Task> workers;
    private final AtomicLong arrivals = new AtomicLong();
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("handler-router").daemon().factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    Router(
            Environment environment,
            EventMessages<?> messages,
            UnknownTypes unknownTypes,
            List<HandlerDefinition> handlers,
            Workers.Shared shared,
            Consumer<Task> workers) {
        this.environment = environment;
        this.service = environment.service();
        this.messages = messages;
        this.unknownTypes = unknownTypes;
        this.handlersByType = handlers.stream().collect(Collectors.groupingBy(HandlerDefinition::type));
        this.settlement = shared.settlement();
        this.acknowledgements = shared.acknowledgements();
        this.workers = workers;
        for (var handler : handlers) {
            if (handler.givenName() != null) {
                namesByQueue.put(handler.queue(service), handler.givenName());
            }
        }
    }

    /**
     * Takes a delivery on the connection's thread; never blocks.
     *
     * @param queue the service's queue, or one of a handler
     */
    void route(String queue, Delivery delivered) {
        boolean isReplay = Replays.run(delivered.properties()).isPresent();
        if (isReplay && !service.catchesUp()) {
            settlement.ignoreReplay(delivered);
            return;
        }
        Delivery delivery = messages.identified(delivered);
        Heard event;
        try {
            event = messages.read(delivery.properties(), delivery.body());
        } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
            String type = UnknownTypes.typeOf(delivery);
            reject(
                    queue,
                    delivery,
                    Failure.of(e),
                    type != null && !service.consumes().contains(type));
            return;
        }
        var handlers = handlers(queue, delivery, event.type(), isReplay);
        var local = handlers.stream()
                .filter(it -> !it.hasOwnQueue() || it.queue(service).equals(queue))
                .findFirst();
        var others = handlers.stream()
                .filter(it -> local.filter(it::equals).isEmpty())
                .toList();
        if (handlers.isEmpty()) {
            String reason = "%s has no handler for %s"
                    .formatted(recipient(queue, delivery).label(), event.type());
            reject(queue, delivery, Failure.permanent(reason), true);
        } else if (others.isEmpty() && !isReplay) {
            workers.accept(task(delivery, local.orElseThrow(), event));
        } else {
            // All history takes this way, which keeps it in order.
            submit(delivery, () -> {
                if (!others.isEmpty()) {
                    boolean isLast = recipient(queue, delivery).name() == null
                            && unnamed(event.type()).isEmpty();
                    settlement.forward(delivery, others, isLast ? event.id() : null);
                }
                local.ifPresentOrElse(
                        it -> workers.accept(task(delivery, it, event)), () -> acknowledgements.finish(delivery));
            });
        }
    }

    /**
     * Each handler normally gets its own copy from the broker. The service's queue also gets events for other queues:
     * from the journal, from a release in which the type had a default handler, and from bindings made by hand.
     */
    private List<HandlerDefinition> handlers(String queue, Delivery delivery, String type, boolean isReplay) {
        var all = handlersByType.getOrDefault(type, List.of());
        Recipient recipient = recipient(queue, delivery);
        if (recipient.name() != null) {
            return all.stream()
                    .filter(it -> recipient.name().equals(it.givenName()))
                    .toList();
        }
        boolean isAddressed = !queue.equals(service.queue()) || label(delivery) != null;
        // No handler's queue is bound to the publishers of plain messages.
        boolean isOnlyCopy = isReplay || PlainMessages.isIdentified(delivery.properties());
        return unnamed(type)
                .filter(it -> isAddressed || (!it.hasOwnQueue() && !isOnlyCopy))
                .map(List::of)
                .orElse(all);
    }

    private Optional<HandlerDefinition> unnamed(String type) {
        return handlersByType.getOrDefault(type, List.of()).stream()
                .filter(it -> it.givenName() == null)
                .findFirst();
    }

    private Recipient recipient(String queue, Delivery delivery) {
        return queue.equals(service.queue())
                ? Recipient.of(service, label(delivery))
                : new Recipient(service, namesByQueue.get(queue));
    }

    /** Only the service itself can publish to its own exchange, so a header from anywhere else addresses nothing. */
    private @Nullable String label(Delivery delivery) {
        return delivery.envelope().getExchange().equals(service.ownExchange())
                ? Headers.text(delivery.properties(), Recipient.HEADER)
                : null;
    }

    /** Returns the task for a dead letter, or empty if it has no handler of its own any more. */
    Optional<Task> task(DeadLetter letter) {
        var delivery = messages.identified(Delivery.stored(letter.properties(), letter.body()));
        Heard event = messages.read(delivery.properties(), delivery.body());
        return handler(letter).map(handler -> task(delivery, handler, event));
    }

    Optional<HandlerDefinition> handler(DeadLetter letter) {
        String name = Recipient.of(service, letter.handler()).name();
        return handlersByType.getOrDefault(String.valueOf(letter.type()), List.of()).stream()
                .filter(it -> Objects.equals(name, it.givenName()))
                .findFirst();
    }

    private Task task(Delivery delivery, HandlerDefinition handler, Heard event) {
        UUID inboxId = handler.recipient(service).inboxId(event.id());
        String subject = handler.ordered() ? Headers.text(delivery.properties(), "cloudEvents:subject") : null;
        Object key = subject == null ? inboxId : Objects.requireNonNullElse(handler.givenName(), "") + " " + subject;
        Span span = environment.machine().tracing().processing(handler.queue(service), delivery);
        return new Task(arrivals.incrementAndGet(), key, delivery, handler, event, inboxId, span);
    }

    /** Has the service's decider handle a task in one of its batches. */
    void toDecider(Task task) {
        if (Replays.run(task.delivery().properties()).isPresent()) {
            // A saga would repeat its steps for the past. No inbox entry is made, so the live copy is still handled.
            settlement.ignoreReplay(task.delivery());
            return;
        }
        var settled = new AtomicBoolean();
        environment.decider().decide(task.delivery(), task.event(), task.span(), new Routed() {
            @Override
            public String handler() {
                return task.handler().name();
            }

            @Override
            public UUID inboxId() {
                return task.inboxId();
            }

            @Override
            public void finish() {
                if (settled.compareAndSet(false, true)) {
                    acknowledgements.finish(task.delivery());
                }
            }

            @Override
            public void fail(Failure failure, @Nullable Throwable cause) {
                if (settled.compareAndSet(false, true)) {
                    submit(
                            task.delivery(),
                            () -> settlement.fail(task, failure, cause == null ? null : StackTraces.of(cause)));
                }
            }
        });
    }

    private void reject(String queue, Delivery delivery, Failure failure, boolean isUnknownHere) {
        submit(delivery, () -> {
            var postponement = isUnknownHere ? unknownTypes.postponement(delivery) : Optional.<Failure>empty();
            String back = service.queues().containsKey(queue) ? queue : service.queue();
            settlement.fail(recipient(queue, delivery), back, delivery, postponement.orElse(failure), null);
        });
    }

    private void submit(Delivery delivery, Job job) {
        thread.execute(() -> {
            try {
                if (delivery.channel().isOpen()) {
                    job.run();
                }
            } catch (AbandonedException e) {
                log.debug(
                        "Stopped routing message {}; the broker will redeliver it",
                        delivery.properties().getMessageId());
            } catch (RuntimeException | Error e) {
                Link.abort(delivery.channel());
                log.error(
                        "Message {} could not be routed and will be redelivered",
                        delivery.properties().getMessageId(),
                        e);
            }
        });
    }

    /** Drops the waiting jobs, whose messages the broker requeues, and waits a moment for the running one. */
    void close() throws InterruptedException {
        thread.shutdown();
        thread.getQueue().clear();
        if (!thread.awaitTermination(1, TimeUnit.SECONDS)) {
            log.debug("The thread that routes messages to handlers is still waiting for the database at shutdown");
        }
    }
}
