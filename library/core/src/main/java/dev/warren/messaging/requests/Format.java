package dev.warren.messaging.requests;

import static org.apiguardian.api.API.Status.STABLE;

import dev.warren.messaging.encoding.Encoding;
import dev.warren.messaging.encoding.Encodings;
import java.util.Arrays;
import java.util.Optional;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** How a body is written; chosen anew for each message. */
@API(status = STABLE)
public enum Format {
    JSON("application/json"),
    CBOR("application/cbor"),
    /** Needs {@code warren-protobuf} and the schemas of the request, on both sides. */
    PROTOBUF("application/protobuf");

    private final String mediaType;

    Format(String mediaType) {
        this.mediaType = mediaType;
    }

    public String mediaType() {
        return mediaType;
    }

    /** The format of that media type, if this process has it. */
    public static Optional<Format> of(@Nullable String mediaType) {
        String known = JSON.mediaType.equals(mediaType)
                ? mediaType
                : Encodings.of(mediaType).map(Encoding::mediaType).orElse(null);
        return Arrays.stream(values())
                .filter(format -> format.mediaType.equals(known))
                .findFirst();
    }
}
