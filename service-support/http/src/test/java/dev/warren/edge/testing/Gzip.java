package dev.warren.edge.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.zip.GZIPOutputStream;

/** Compressed request bodies. */
public final class Gzip {

    private Gzip() {}

    /** Returns the JSON, padded with spaces to this many bytes and then compressed. */
    public static BodyPublisher padded(String json, int bytes) throws IOException {
        var compressed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(compressed)) {
            gzip.write((json + " ".repeat(bytes - json.length())).getBytes(UTF_8));
        }
        return BodyPublishers.ofByteArray(compressed.toByteArray());
    }
}
