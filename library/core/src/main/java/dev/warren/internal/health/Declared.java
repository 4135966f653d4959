package dev.warren.internal.health;

import dev.warren.internal.support.Participant;
import java.util.stream.Stream;

/** One thing that an instance declares. The parts that its kind does not have are empty. */
public record Declared(Kind kind, String name, String type, String queue) {

    /** The names are stored. */
    public enum Kind {
        /** A handler, saga or decider, with a type and the queue of its retries. A default handler has no name. */
        HANDLER,
        /** A listener's {@code bean.method} and type, with the name of its handler in place of a queue. */
        LISTENER,
        /** A handler's name and type, with a queue of plain messages that it gets. */
        SOURCE,
        /** A handler that Warren's exchange for the type feeds, so that the journal can recover it. */
        SUBSCRIBER,
        /** A {@link #HANDLER} of an instance that catches up, and so accepts replayed events. */
        CATCH_UP,
        /** A type of which the journal may not keep every message. */
        UNJOURNALLED,
        ALIAS,
        /** A row of {@code ordered_types}. */
        ORDERED,
        /** The instance's {@code messaging.handlers.worker}, if it is set. */
        WORKER,

        SAGA,
        RECURRING,
        ERASURE
    }

    public Declared(Kind kind, String name) {
        this(kind, name, "", "");
    }

    public boolean isSameHandler(Declared other) {
        return kind == other.kind && name.equals(other.name) && type.equals(other.type);
    }

    /** Such a handler gets only the messages of the existing queues that it names. */
    public boolean hasReservedQueues(Participant service) {
        return queue.startsWith(service.name() + ".queue.");
    }

    String text() {
        return String.join("\t", kind.name(), name, type, queue);
    }

    /** Returns nothing for a kind of a later release. */
    static Stream<Declared> parse(String text) {
        String[] parts = text.split("\t", 4);
        return Stream.of(Kind.values())
                .filter(it -> it.name().equals(parts[0]))
                .map(it -> new Declared(it, parts[1], parts[2], parts[3]));
    }
}
