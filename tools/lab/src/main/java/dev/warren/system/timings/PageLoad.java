package dev.warren.system.timings;

import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;

/** Loads the live page as a browser with an empty cache does, but runs no script. */
final class PageLoad {

    /** A browser's limit for one host with HTTP/1.1. */
    private static final int CONNECTIONS = 6;

    private static final Pattern LINK = Pattern.compile("(?:src=|href=|from |import )\"([\\w./-]+\\.(?:js|css|svg))\"");

    private record File(int bytes, List<URI> links) {}

    private PageLoad() {}

    /** Returns the size of the document and all its files. */
    static int of(ShopClient client) throws InterruptedException, ExecutionException {
        try (var connections = Executors.newFixedThreadPool(CONNECTIONS)) {
            var requested = new HashSet<URI>();
            Queue<Future<File>> pending = new ArrayDeque<>();
            pending.add(connections.submit(() -> load(client, client.base.resolve("/"))));
            int bytes = 0;
            while (!pending.isEmpty()) {
                File file = pending.remove().get();
                bytes += file.bytes();
                file.links().stream()
                        .filter(requested::add)
                        .forEach(link -> pending.add(connections.submit(() -> load(client, link))));
            }
            return bytes;
        }
    }

    private static File load(ShopClient client, URI uri) {
        byte[] body = client.send(
                HttpRequest.newBuilder(uri).timeout(ShopClient.TIMEOUT).build(), 200);
        return new File(
                body.length,
                LINK.matcher(new String(body, StandardCharsets.UTF_8))
                        .results()
                        .map(link -> uri.resolve(link.group(1)))
                        .toList());
    }
}
