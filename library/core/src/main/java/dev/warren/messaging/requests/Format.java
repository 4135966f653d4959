package dev.warren.messaging.requests;

import dev.warren.internal.codec.ContentTypes;
import dev.warren.internal.codec.Encodings;
import dev.warren.messaging.encoding.Encoding;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The encoding of a request or reply body. The caller chooses it for each request.
 *
 * @since 0.1.0
 */
public enum Format {
    JSON("application/json"),
    CBOR("application/cbor"),
    /** Requires {@code warren-protobuf} and the request's Protobuf schemas in both services. */
    PROTOBUF("application/protobuf");

    private final String mediaType;

    Format(String mediaType) {
        this.mediaType = mediaType;
    }

    public String mediaType() {
        return mediaType;
    }

    /**
     * Returns the format for a media type, or empty if it is unknown or its module is not on the class path. Every
     * subtype that is {@code json} or ends in {@code +json} is JSON, except an envelope or a charset other than UTF-8.
     */
    public static Optional<Format> of(@Nullable String mediaType) {
        String known = ContentTypes.isJsonPayload(mediaType)
                ? JSON.mediaType
                : Encodings.of(mediaType).map(Encoding::mediaType).orElse(null);
        return Arrays.stream(values())
                .filter(format -> format.mediaType.equals(known))
                .findFirst();
    }
}
