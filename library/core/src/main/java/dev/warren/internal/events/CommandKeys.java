package dev.warren.internal.events;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.amqp.Headers;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The headers with a hash of the key of the saga instance that sent a command. They distinguish the answer to another
 * saga with the same key from an event that the command's handler has published for another key.
 */
public final class CommandKeys {

    public static final String OF_COMMAND = "warren-saga-key";
    public static final String OF_CAUSE = "warren-cause-key";

    /** In a saga's final event, for the command that started its instance. */
    public static final String OF_ANSWERED = "warren-answers-key";

    /** The name of the saga that sends a command, and the events that it awaits in reply, separated by spaces. */
    public static final String REPLIES = "warren-saga-replies";

    /** In a reply or a final event, the {@link #REPLIES} of the command that it answers. */
    public static final String REPLIES_OF_CAUSE = "warren-cause-replies";

    /** The limit keeps the headers far below the size of a frame. */
    private static final Pattern NAMES = Pattern.compile("[A-Za-z0-9._ -]{1,2000}");

    private CommandKeys() {}

    public static UUID hash(String key) {
        return UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8));
    }

    public static @Nullable UUID read(Delivery delivery, String header) {
        String text = Headers.text(delivery.properties(), header);
        return text != null && EventMessages.ID.matcher(text).matches() ? UUID.fromString(text) : null;
    }

    public static @Nullable String readReplies(Delivery delivery, String header) {
        String text = Headers.text(delivery.properties(), header);
        return text != null && NAMES.matcher(text).matches() ? text : null;
    }

    public static Map<String, String> ofCommand(String key, String replies) {
        return headers(OF_COMMAND, hash(key), REPLIES, replies);
    }

    public static Map<String, String> ofFinalEvent(@Nullable UUID starterKey, @Nullable String starterReplies) {
        return starterKey == null ? Map.of() : headers(OF_ANSWERED, starterKey, REPLIES_OF_CAUSE, starterReplies);
    }

    private static Map<String, String> headers(
            String keyHeader, UUID key, String repliesHeader, @Nullable String replies) {
        return replies == null
                ? Map.of(keyHeader, key.toString())
                : Map.of(keyHeader, key.toString(), repliesHeader, replies);
    }

    /** Returns the message with the key of the command that is being handled, if it names that as its cause. */
    public static Message inherit(Message message, @Nullable Delivery handled) {
        UUID key = handled == null ? null : read(handled, OF_COMMAND);
        if (handled == null || key == null) {
            return message;
        }
        String cause = Headers.text(message.properties(), ReceivedEvents.PREFIX + "causationid");
        return cause != null && cause.equals(handled.properties().getMessageId())
                ? message.withHeaders(headers(OF_CAUSE, key, REPLIES_OF_CAUSE, readReplies(handled, REPLIES)))
                : message;
    }
}
