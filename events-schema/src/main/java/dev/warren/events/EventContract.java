package dev.warren.events;

import dev.warren.messaging.Contract;
import dev.warren.messaging.Privacy;
import dev.warren.messaging.requests.Request;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Provides the shop's events as a {@link Contract} for the messaging library. To use this class, add that library to
 * your class path.
 *
 * @since 0.1.0
 */
public final class EventContract {

    /** The contract for a service that neither consumes nor publishes personal data. */
    public static final Contract<Event> IMPERSONAL = with(Catalogue::read, Catalogue::write, Privacy.NONE);

    /** The contract for a service that handles personal data and must delete it when a user is erased. */
    public static final Contract<Event> PERSONAL =
            with(Catalogue::read, Catalogue::write, new Privacy(Optional.of("user.erased.v1"), Catalogue.impersonal()));

    private EventContract() {}

    /** Creates a contract for the same events that reads and writes message bodies with the given functions. */
    public static Contract<Event> with(
            BiFunction<String, byte[], Event> read, BiFunction<String, Event, byte[]> write, Privacy privacy) {
        return new Contract<>(
                Catalogue.names(),
                event -> Catalogue.typeOf(event).name(),
                type -> Catalogue.find(type).orElseThrow().dataSchema(),
                read,
                write,
                Event::subject,
                event -> event.order().map(OrderId::value),
                privacy);
    }

    /** Converts a request type to the form in which the messaging library sends and handles requests. */
    public static <Q, A> Request<Q, A> request(RequestType<Q, A> type) {
        return new Request<>(type.name(), type.question(), type.answer());
    }
}
