package dev.warren.internal.events;

import java.net.URI;
import java.net.URISyntaxException;

/** The CloudEvents {@code source} attribute must be a URI, but the name of a service can contain spaces. */
final class SourceUris {

    private SourceUris() {}

    /** Returns a valid URI unchanged, and quotes the illegal characters of a path. */
    static String quoted(String source) {
        try {
            return new URI(source).toString();
        } catch (URISyntaxException invalid) {
            try {
                return source.startsWith("/") ? new URI(null, null, source, null).toString() : source;
            } catch (URISyntaxException reportedWhenRead) {
                return source;
            }
        }
    }
}
