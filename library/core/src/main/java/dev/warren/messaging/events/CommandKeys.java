package dev.warren.messaging.events;

import dev.warren.messaging.broker.Delivery;
import dev.warren.messaging.broker.Headers;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The headers with a hash of the key of the saga instance that sent a command. They distinguish the answer to another
 * saga with the same key from an event that the command's handler has published for another key.
 */
@ApiStatus.Internal
public final class CommandKeys {

    public static final String OF_COMMAND = "warren-saga-key";
    public static final String OF_CAUSE = "warren-cause-key";

    /** In a saga's final event, for the command that started its instance. */
    public static final String OF_ANSWERED = "warren-answers-key";

    private static final Pattern FORM = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    private CommandKeys() {}

    public static UUID hash(String key) {
        return UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8));
    }

    public static @Nullable UUID read(Delivery delivery, String header) {
        String text = Headers.text(delivery.properties(), header);
        return text != null && FORM.matcher(text).matches() ? UUID.fromString(text) : null;
    }

    /** Returns the message with the key of the command that is being handled, if it names that as its cause. */
    public static Message inherit(Message message, @Nullable Delivery handled) {
        UUID key = handled == null ? null : read(handled, OF_COMMAND);
        if (handled == null || key == null) {
            return message;
        }
        String cause = Headers.text(message.properties(), ReceivedEvents.PREFIX + "causationid");
        return cause != null && cause.equals(handled.properties().getMessageId())
                ? message.withHeaders(Map.of(OF_CAUSE, key.toString()))
                : message;
    }
}
