package dev.warren.spring;

import dev.warren.internal.codec.Contract;
import dev.warren.internal.codec.EventClass;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The event classes that the application publishes, including those that a customizer declared. Thread-safe. */
final class PublishedTypes {

    private final Contract<Object> contract;

    /** The contract answers with an exception, which is too slow for every Spring event of the application. */
    private final Map<Class<?>, Boolean> answers = new ConcurrentHashMap<>();

    PublishedTypes(Contract<Object> contract) {
        this.contract = contract;
    }

    boolean include(Object event) {
        return answers.computeIfAbsent(event.getClass(), type -> {
            try {
                return contract.types().contains(contract.type(event));
            } catch (IllegalArgumentException notPublished) {
                return false;
            }
        });
    }

    /** @throws IllegalArgumentException if the application does not publish the event's class */
    void require(Object event) {
        if (!include(event)) {
            throw new IllegalArgumentException(EventClass.whyConstantIsNoEvent(event.getClass())
                    .orElse("""
                    %s is not among the events that this service publishes. Annotate it with @Event and add the prefix \
                    of its name to warren.publishes. If it is outside the application's packages, also add its package \
                    to warren.event-packages""".formatted(event.getClass().getName())));
        }
    }

    /** @throws IllegalArgumentException if the event cannot be written as JSON */
    void requireWritable(Object event) {
        require(event);
        var unused = contract.write(contract.type(event), event);
    }
}
