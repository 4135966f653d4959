package dev.warren.edge.cbor;

import dev.warren.messaging.requests.Format;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MediaType;
import java.util.List;

/** Which format a caller wants, of those that a controller produces. */
public final class Accept {

    /** Attribute of a request whose answer is turned from JSON into CBOR. */
    static final String TRANSCODED = "warren.cbor";

    private Accept() {}

    /** The first in the caller's order of preference ({@code Accept} with its weights); JSON if the caller does not mind. */
    public static Format format(HttpRequest<?> request) {
        for (MediaType accepted : request.accept()) {
            for (Format format : List.of(Format.JSON, Format.CBOR)) {
                if (accepted.matches(MediaType.of(format.mediaType()))
                        && accepted.getQualityAsNumber().signum() > 0) {
                    return format;
                }
            }
        }
        return Format.JSON;
    }

    /** Whether what a controller answers in JSON reaches this caller as CBOR. */
    public static boolean isTranscoded(HttpRequest<?> request) {
        return request.getAttribute(TRANSCODED).isPresent();
    }

    /** The entity tag of the same in CBOR: other bytes have another (RFC 9110, 8.8.3). */
    public static String cborTag(String tag) {
        return tag.substring(0, tag.length() - 1) + "+cbor\"";
    }
}
