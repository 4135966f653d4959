package dev.warren.internal.runtime;

import com.fasterxml.jackson.databind.JsonMappingException;
import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.codec.ForeignMessage;
import dev.warren.internal.connections.Failures;
import dev.warren.internal.consume.UnknownTypes;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.support.Participant;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Decodes the events of one place with this build's classes, and counts the failures by type. Thread-safe. */
final class Decoder {

    /** Which events this build must be able to read. */
    enum Expected {
        /** All, as events that it consumes. */
        CONSUMED,
        /** All, as events that it consumes or publishes. */
        DECLARED,
        /** Only those of the types that it consumes. */
        SOME
    }

    /** Types come from messages, so further ones share an entry. */
    private static final int MOST_TYPES = 50;

    private record Failed(long count, String firstReason) {}

    private final Deployment deployment;
    private final Expected expected;
    private final Set<String> types;
    private final EventMessages<?> messages;
    private final Map<String, Failed> failures = new TreeMap<>();
    private long count;

    Decoder(Deployment deployment, Expected expected) {
        this.deployment = deployment;
        this.expected = expected;
        Participant service = deployment.service();
        types = new HashSet<>(service.consumes());
        if (expected == Expected.DECLARED) {
            types.addAll(deployment.contract().types());
        }
        var reader = new Participant(
                service.name(), service.noun(), types, Set.of(), false, false, service.queues(), service.routes());
        messages = new EventMessages<>(reader, deployment.contract());
    }

    synchronized void decode(BasicProperties properties, byte[] body) {
        count++;
        String type = "unknown";
        try {
            Delivery delivery = messages.identified(Delivery.stored(properties, body));
            type = Objects.requireNonNullElse(UnknownTypes.typeOf(delivery), type);
            if (!types.contains(type)) {
                if (expected != Expected.SOME) {
                    fail(
                            type,
                            "this build does not " + (expected == Expected.CONSUMED ? "consume" : "declare") + " it");
                }
            } else if (isOwnPlainJson(type, properties)) {
                var unused = deployment.contract().read(type, body, ForeignMessage.ifMarked(properties, body));
            } else {
                messages.read(delivery.properties(), body);
            }
        } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
            fail(type, reason(e));
        }
    }

    private boolean isOwnPlainJson(String type, BasicProperties properties) {
        var publication = deployment.service().routes().publications().get(type);
        return publication != null
                && publication.destination() != null
                && deployment.service().name().equals(properties.getAppId());
    }

    private void fail(String type, String reason) {
        String key = failures.size() < MOST_TYPES || failures.containsKey(type) ? type : "other";
        failures.merge(key, new Failed(1, reason), (first, next) -> new Failed(first.count + 1, first.firstReason));
    }

    /** An exception's message can quote the event, which may be personal, so this names only its class and the field. */
    private static String reason(Throwable e) {
        String field = Failures.causes(e).stream()
                .flatMap(it -> it instanceof JsonMappingException json
                        ? json.getPath().stream().limit(1)
                        : null)
                .map(it -> " in the field " + it.getFieldName())
                .limit(1)
                .collect(Collectors.joining());
        return Failures.deepest(e).getClass().getSimpleName() + field;
    }

    synchronized long count() {
        return count;
    }

    /** @param place such as {@code dead letters} */
    synchronized void report(String place, Findings findings) {
        failures.forEach((type, failed) -> findings.add(
                "UNREADABLE_EVENTS",
                ("%s of the %s of type %s cannot be read (first: %s). Keep a class that reads them, with an upcast if"
                                + " needed, or have them handled or removed before the deployment")
                        .formatted(failed.count, place, type, failed.firstReason)));
    }
}
