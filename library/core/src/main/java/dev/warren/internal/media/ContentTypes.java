package dev.warren.internal.media;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apiguardian.api.API.Status.INTERNAL;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Classifies content types as section 3.1 of the CloudEvents JSON format does. Case and parameters do not count. */
@API(status = INTERNAL)
public final class ContentTypes {
    private static final String JSON = "application/json";
    private static final Pattern ANY_JSON = Pattern.compile("[^/\\s]+/([^/\\s]+\\+)?json");
    private static final Pattern CHARSET =
            Pattern.compile(";\\s*charset\\s*=\\s*\"?([^\\s\";]+)", Pattern.CASE_INSENSITIVE);

    private ContentTypes() {}

    /** Returns the type and subtype in lower case, or an empty text if there is no content type. */
    public static String mediaType(@Nullable String contentType) {
        return contentType == null ? "" : contentType.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    }

    /** Returns whether the subtype is {@code json} or ends in {@code +json}. */
    public static boolean isJson(@Nullable String contentType) {
        return JSON.equals(contentType)
                || ANY_JSON.matcher(mediaType(contentType)).matches();
    }

    /** Returns whether the body is a whole CloudEvent, with its attributes. */
    public static boolean isStructuredEvent(@Nullable String contentType) {
        return !JSON.equals(contentType) && mediaType(contentType).equals("application/cloudevents+json");
    }

    /** Returns the content type of a body after its conversion to JSON in UTF-8. An envelope remains one. */
    public static String afterConversion(@Nullable String contentType) {
        return isJson(contentType) ? mediaType(contentType) : JSON;
    }

    /**
     * Converts JSON from its declared charset to UTF-8. A body that is valid UTF-8 is never converted, because RFC 8259
     * prescribes UTF-8 whatever the parameter says, and because an edited dead letter keeps its content type.
     *
     * @return empty if the body needs no conversion or cannot be converted; the JSON parser rejects the latter
     */
    public static Optional<byte[]> toUtf8(@Nullable String contentType, byte[] body) {
        if (contentType == null || contentType.indexOf(';') < 0 || !isJson(contentType)) {
            return Optional.empty();
        }
        var charset = CHARSET.matcher(contentType);
        if (!charset.find() || charset.group(1).equalsIgnoreCase("utf-8") || isUtf8(body)) {
            return Optional.empty();
        }
        return decode(body, charset.group(1)).map(text -> text.getBytes(UTF_8));
    }

    /** JSON has no zero bytes in UTF-8, and always has some in UTF-16 and UTF-32. */
    private static boolean isUtf8(byte[] body) {
        return decode(body, "utf-8").filter(text -> text.indexOf(0) < 0).isPresent();
    }

    private static Optional<String> decode(byte[] body, String charset) {
        try {
            var decoder = Charset.forName(charset).newDecoder();
            return Optional.of(decoder.decode(ByteBuffer.wrap(body)).toString());
        } catch (CharacterCodingException | IllegalArgumentException notInThatCharset) {
            return Optional.empty();
        }
    }
}
