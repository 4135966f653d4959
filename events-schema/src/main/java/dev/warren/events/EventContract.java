package dev.warren.events;

import static org.apiguardian.api.API.Status.STABLE;

import dev.warren.messaging.Contract;
import dev.warren.messaging.Privacy;
import dev.warren.messaging.requests.Request;
import java.util.Optional;
import java.util.function.BiFunction;
import org.apiguardian.api.API;

/** The events of this system as the runtime needs to know them. Only who has {@code messaging} on the class path can use it. */
@API(status = STABLE)
public final class EventContract {

    /** Of services that hear and say no personal data. */
    public static final Contract<Event> IMPERSONAL = with(Catalogue::read, Catalogue::write, Privacy.NONE);

    /** Of services that have to forget whoever is erased. */
    public static final Contract<Event> PERSONAL =
            with(Catalogue::read, Catalogue::write, new Privacy(Optional.of("user.erased.v1"), Catalogue.impersonal()));

    private EventContract() {}

    /** The same events with bodies of another form. */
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

    /** A request as the runtime asks and answers it. */
    public static <Q, A> Request<Q, A> request(RequestType<Q, A> type) {
        return new Request<>(type.name(), type.question(), type.answer());
    }
}
