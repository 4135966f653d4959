package dev.warren.internal.events;

import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.internal.amqp.Headers;
import java.util.Optional;

/**
 * The mark of a message that is told again: a header with the name of the run that does so. What is said because of such a message carries
 * the mark on, so that nobody further down takes history for news. Pure.
 *
 * <p>Only a service that catches up handles such a message. Its deciders with their own tables apply it and pass the
 * mark on, whereas its handlers treat it as a new event. Sagas and decider definitions ignore it. The inbox does not
 * record a message that is ignored or whose decision is discarded, so the same event is still handled if it arrives
 * live.
 */
public final class Replays {

    /** The header; its value names the run. */
    public static final String RUN = "warren-replay";

    private Replays() {}

    /** The run that tells a message again, if it is not told for the first time. */
    public static Optional<String> run(BasicProperties properties) {
        return Optional.ofNullable(Headers.text(properties, RUN));
    }

    /** The same properties with the mark; one that is there already stays. */
    public static BasicProperties marked(BasicProperties properties, String run) {
        return run(properties).isPresent() ? properties : Headers.with(properties, RUN, run);
    }
}
