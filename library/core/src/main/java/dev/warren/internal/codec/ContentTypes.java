package dev.warren.internal.codec;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Classifies content types as section 3.1 of the CloudEvents JSON format does. Case does not count. */
public final class ContentTypes {
    public static final String MASS_TRANSIT = "application/vnd.masstransit+json";

    private static final String JSON = "application/json";
    private static final String STRUCTURED = "application/cloudevents+json";
    private static final Set<String> ENVELOPES = Set.of(STRUCTURED, "application/cloudevents-batch+json", MASS_TRANSIT);
    private static final Pattern ANY_JSON = Pattern.compile("[^/\\s]+/([^/\\s]+\\+)?json");
    private static final Pattern OTHER_CHARSET =
            Pattern.compile(";\\s*charset\\s*=(?!\\s*\"?(utf-?8|us-ascii)\"?\\s*(;|$))", Pattern.CASE_INSENSITIVE);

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
        return !JSON.equals(contentType) && mediaType(contentType).equals(STRUCTURED);
    }

    /**
     * Returns whether a body of this type can be given to a JSON parser as it is. The parser would misread an envelope
     * or a charset other than UTF-8.
     */
    public static boolean isJsonPayload(@Nullable String contentType) {
        return JSON.equals(contentType)
                || (contentType != null
                        && isJson(contentType)
                        && !ENVELOPES.contains(mediaType(contentType))
                        && !OTHER_CHARSET.matcher(contentType).find());
    }
}
