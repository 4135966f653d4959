package dev.warren.spring;

import dev.warren.internal.handlers.ListenerAttributes;
import dev.warren.internal.support.Routes;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.core.Binding;
import org.springframework.amqp.core.Declarable;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.core.Queue;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** The application's {@code Queue} beans, and the queues that its listeners name. */
record QueueBeans(ConfigurableListableBeanFactory beans) {

    /** @throws IllegalArgumentException if a value names no queue */
    ListenerAttributes.Queues resolve(List<String> declared) {
        if (declared.isEmpty()) {
            return ListenerAttributes.Queues.NONE;
        }
        var names = declared.stream()
                .flatMap(it -> names(it, ListenerMethod.evaluate(beans, it)))
                .toList();
        var temporary = new HashMap<String, Routes.Temporary>();
        for (Queue queue : all(Queue.class)) {
            if (names.contains(queue.getName()) && isTemporary(queue)) {
                temporary.put(queue.getName(), new TemporaryQueue(queue, bindings(queue)));
            }
        }
        return new ListenerAttributes.Queues(declared, names, temporary);
    }

    private static Stream<String> names(String text, @Nullable Object value) {
        return switch (value) {
            case String name when !name.isEmpty() -> Stream.of(name);
            case Queue queue -> names(text, queue.getName());
            case Object[] several -> Stream.of(several).flatMap(it -> names(text, it));
            case Collection<?> several -> several.stream().flatMap(it -> names(text, it));
            case null, default ->
                throw new IllegalArgumentException(
                        ("queues must be names or Queue beans, but %s is \"%s\". For a generated name, use an"
                                        + " AnonymousQueue bean")
                                .formatted(text, value));
        };
    }

    private static boolean isTemporary(Queue queue) {
        return queue.isExclusive()
                || queue.isAutoDelete()
                || queue.getArguments().containsKey("x-expires");
    }

    /**
     * Keeps Spring AMQP from declaring the exclusive queues of listeners, which Warren's connection could then not consume.
     *
     * @return their names
     */
    List<String> takeOverExclusive() {
        var exclusive = all(Queue.class).stream().filter(Queue::isExclusive).toList();
        if (exclusive.isEmpty()) {
            return List.of();
        }
        var consumed = ListenerMethod.findAll(beans).stream()
                .flatMap(it -> it.queues().stream())
                .toList();
        var taken =
                exclusive.stream().filter(it -> consumed.contains(it.getName())).toList();
        for (Queue queue : taken) {
            queue.setShouldDeclare(false);
            bindings(queue).forEach(it -> it.setShouldDeclare(false));
        }
        return taken.stream().map(Queue::getName).toList();
    }

    /** Returns the queues whose messages wait for a consumer, unlike those of a delay queue or a stream. */
    List<String> needingConsumers() {
        return all(Queue.class).stream()
                .filter(it -> !isTemporary(it) && !it.getName().isEmpty())
                .filter(it -> !it.getArguments().containsKey("x-message-ttl"))
                .filter(it -> !"stream".equals(it.getArguments().get("x-queue-type")))
                .map(Queue::getName)
                .toList();
    }

    List<String> withSingleActiveConsumer() {
        return all(Queue.class).stream()
                .filter(it -> Boolean.TRUE.equals(it.getArguments().get("x-single-active-consumer")))
                .map(Queue::getName)
                .toList();
    }

    List<Binding> bindings(Queue queue) {
        return all(Binding.class).stream()
                .filter(it -> it.isDestinationQueue() && queue.getName().equals(it.getDestination()))
                // Every queue is bound to the default exchange, and the broker refuses to repeat that.
                .filter(it -> !"".equals(it.getExchange()))
                .toList();
    }

    <T extends Declarable> List<T> all(Class<T> type) {
        return Stream.concat(
                        beans.getBeanProvider(type).stream(),
                        beans.getBeanProvider(Declarables.class).stream()
                                .flatMap(it -> it.getDeclarablesByType(type).stream()))
                .toList();
    }
}
