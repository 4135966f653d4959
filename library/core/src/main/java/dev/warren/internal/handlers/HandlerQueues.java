package dev.warren.internal.handlers;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ShutdownSignalException;
import dev.warren.internal.amqp.Bindings;
import dev.warren.internal.amqp.DeclareResult;
import dev.warren.internal.amqp.QueueReader;
import dev.warren.internal.amqp.QueueReader.Upkeep;
import dev.warren.internal.amqp.ReconnectingConnection;
import dev.warren.internal.consume.Deliveries;
import dev.warren.internal.decider.Resources;
import dev.warren.internal.support.Participant;
import dev.warren.internal.support.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Consumes the handlers' own queues and the source queues, and pauses handlers. Thread-safe. */
final class HandlerQueues {

    private static final Logger log = LoggerFactory.getLogger(HandlerQueues.class);
    /** Enough to keep a fast handler busy, and little enough that instances share the backlog of a slow one. */
    static final int PREFETCH_PER_THREAD = 64;

    private final Participant service;
    private final ReconnectingConnection link;
    private final Bindings bindings;
    private final int prefetch;
    private final Deliveries deliveries;
    private final Map<String, HandlerDefinition> handlers = new TreeMap<>();
    private final Handlers.Application application;
    private final Map<String, List<QueueReader>> listeners = new ConcurrentHashMap<>();
    private final Map<String, SourceQueue> sources = new ConcurrentHashMap<>();
    private final Map<String, Channel> channels = new ConcurrentHashMap<>();

    /** Read the source queues that are not reserved for one handler, as if they were the service's queue. */
    private final List<QueueReader> sharedSources;

    private final List<QueueReader> formerQueues = new CopyOnWriteArrayList<>();
    private final Set<String> paused = ConcurrentHashMap.newKeySet();
    private final Set<String> pausedHere = ConcurrentHashMap.newKeySet();
    private Set<String> pausedEverywhere = Set.of();
    volatile UnaryOperator<String> describeRetries = queue -> "";
    private volatile boolean consuming;
    private boolean closed;

    HandlerQueues(Handlers.Application application, Resources resources, Deliveries deliveries) {
        this.application = application;
        this.deliveries = deliveries;
        service = deliveries.context().service();
        link = resources.links().consuming();
        bindings = resources.bindings();
        prefetch = resources.configuration().prefetch();
        application.handlers().forEach(handler -> handlers.put(handler.name(), handler));
        sharedSources = service.routes().queues().stream()
                .filter(queue -> !service.routes().reserved().containsKey(queue))
                .map(queue -> new SourceQueue(queue, link, bindings, deliveries).newReader(prefetch, service.queue()))
                .toList();
    }

    Set<String> names() {
        return handlers.keySet();
    }

    synchronized void start() {
        if (closed) {
            return;
        }
        sharedSources.forEach(it -> it.start(deliveries.gate()));
        handlers.values().stream()
                .filter(it -> it.hasOwnQueue() && !isPaused(it.name()))
                .forEach(this::listen);
        consuming = true;
        Waits.thread("former-handler-queues", this::consumeFormerQueues).start();
    }

    private int prefetch(HandlerDefinition handler) {
        if (application.batched().contains(handler.name())) {
            // Only a full batch keeps sagas from timing out while their replies wait in the queue.
            return prefetch;
        }
        var execution = handler.execution();
        int threads = Math.max(1, execution.concurrency());
        int needed = 2 * threads * execution.batchSize();
        int wanted = Math.max(needed, Math.min(prefetch, threads * PREFETCH_PER_THREAD));
        return (int) Math.min(handler.limits().mostWaiting(), Math.min(65_535, wanted));
    }

    private void listen(HandlerDefinition handler) {
        String queue = handler.queue(service);
        var upkeep = new Upkeep() {
            @Override
            public void verify(Connection connection) throws IOException {
                if (DeclareResult.ofQueue(connection, queue).outcome() == DeclareResult.Outcome.MISSING) {
                    bindings.verify(connection);
                }
                bindings.startsConsuming(queue);
            }

            @Override
            public void restore(Channel channel) throws IOException {
                bindings.requireSameQueue(queue);
            }

            @Override
            public Duration interval() {
                return bindings.interval();
            }

            @Override
            public void consuming(Channel channel, String consumed) {
                // A paused listener leaves its channel open for the messages that were being handled.
                Channel before = channels.put(queue, channel);
                if (before != null) {
                    ReconnectingConnection.abort(before);
                }
            }
        };
        var all = new ArrayList<QueueReader>();
        all.add(new QueueReader(link, queue, prefetch(handler), upkeep, it -> deliveries.receive(queue, it)));
        for (String source : handler.sources()) {
            all.add(sources.computeIfAbsent(source, it -> new SourceQueue(it, link, bindings, deliveries))
                    .newReader(prefetch(handler), queue));
        }
        listeners.put(handler.name(), all);
        all.forEach(it -> it.start(deliveries.gate()));
    }

    /**
     * An earlier release may have given an unnamed handler its own queue. That queue is not unbound here: during a rolling
     * release the old instances unbind the service's queue, and the type could end up bound to neither.
     */
    private void consumeFormerQueues() throws InterruptedException {
        var unchecked = new ArrayDeque<>(service.consumes().stream()
                .map(service::handlerQueue)
                .filter(queue -> !service.queues().containsKey(queue))
                .toList());
        while (!unchecked.isEmpty()) {
            Connection connection = link.await();
            if (connection == null) {
                return;
            }
            String queue = unchecked.element();
            try {
                if (DeclareResult.ofQueue(connection, queue).outcome() == DeclareResult.Outcome.THERE) {
                    consumeFormer(queue, describeRetries.apply(queue));
                }
                unchecked.remove();
            } catch (IOException | ShutdownSignalException e) {
                log.debug("Could not check for queue {}: {}", queue, e.getMessage());
                if (connection.isOpen()) {
                    unchecked.remove();
                }
            }
        }
    }

    private synchronized void consumeFormer(String queue, String retries) {
        if (closed) {
            return;
        }
        log.warn(
                "Queue {} is left over from an earlier release in which its handler had a separate"
                        + " queue. The service still consumes from it; delete it once it is empty{}",
                queue,
                retries);
        var self = new AtomicReference<QueueReader>();
        var untilDeleted = new Upkeep() {
            @Override
            public void verify(Connection connection) throws IOException {
                if (DeclareResult.ofQueue(connection, queue).outcome() == DeclareResult.Outcome.MISSING) {
                    Objects.requireNonNull(self.get()).stop();
                    throw new IOException("the queue was deleted");
                }
            }
        };
        var listener =
                new QueueReader(link, queue, PREFETCH_PER_THREAD, untilDeleted, it -> deliveries.receive(queue, it));
        self.set(listener);
        formerQueues.add(listener);
        listener.start(deliveries.gate());
    }

    @Nullable
    String problem() {
        if (!consuming) {
            return "not consuming yet";
        }
        return Stream.concat(listeners.values().stream().flatMap(List::stream), sharedSources.stream())
                .map(QueueReader::problem)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    boolean isPaused(String name) {
        return paused.contains(name);
    }

    synchronized void pause(String name) throws InterruptedException {
        pausedHere.add(known(name).name());
        for (String version : versions(name)) {
            stop(version);
        }
    }

    synchronized void resume(String name) {
        pausedHere.remove(known(name).name());
        versions(name).forEach(this::continueUnlessPaused);
    }

    /** Returns the name, and the names that the same handler has for old versions of its event. */
    private List<String> versions(String name) {
        return names().stream().filter(it -> isAmong(Set.of(name), it)).toList();
    }

    private boolean isAmong(Set<String> names, String name) {
        return names.contains(name) || names.contains(application.newestName(known(name)));
    }

    /** @param names of all handlers that are paused in the whole service */
    synchronized void pauseEverywhere(Set<String> names) throws InterruptedException {
        pausedEverywhere = names;
        for (String name : names()) {
            if (isAmong(names, name)) {
                stop(name);
            } else {
                continueUnlessPaused(name);
            }
        }
    }

    private void stop(String name) throws InterruptedException {
        List<QueueReader> running = Objects.requireNonNullElse(listeners.remove(name), List.of());
        try {
            // First, or the broker would deliver the requeued messages here again.
            running.forEach(QueueReader::stop);
            for (QueueReader listener : running) {
                listener.close();
            }
        } finally {
            if (paused.add(name)) {
                log.info("Handler {} is paused", name);
            }
        }
    }

    private void continueUnlessPaused(String name) {
        HandlerDefinition handler = known(name);
        if (!isAmong(pausedHere, name) && !isAmong(pausedEverywhere, name) && paused.remove(name)) {
            log.info("Handler {} is resumed", name);
            if (handler.hasOwnQueue() && consuming && !closed) {
                listen(handler);
            }
        }
    }

    private HandlerDefinition known(String name) {
        HandlerDefinition handler = handlers.get(name);
        if (handler == null) {
            throw new IllegalArgumentException(
                    "%s has no handler \"%s\"; its handlers are %s".formatted(service.name(), name, names()));
        }
        return handler;
    }

    /** Cancels the consumers without waiting. Their channels stay open for acknowledgements. */
    synchronized void close() {
        closed = true;
        listeners.values().forEach(it -> it.forEach(QueueReader::stop));
        formerQueues.forEach(QueueReader::stop);
        sharedSources.forEach(QueueReader::stop);
    }
}
