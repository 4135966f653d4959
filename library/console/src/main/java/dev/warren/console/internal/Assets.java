package dev.warren.console.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.regex.Pattern;

/** Serves the page and its files. All its URLs are relative, so it works under any prefix that a proxy adds. */
final class Assets {

    private static final Pattern FILE = Pattern.compile("/([a-z-]+\\.([a-z]+))");

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html;charset=utf-8",
            "js", "text/javascript;charset=utf-8",
            "css", "text/css;charset=utf-8",
            "svg", "image/svg+xml");

    private Assets() {}

    static ConsoleResponse serve(ConsoleRequest request) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            throw Problem.notFound("The console accepts changes only below api/");
        }
        if (request.path().isEmpty()) {
            String mount = request.mountPath();
            return ConsoleResponse.redirect(mount.substring(mount.lastIndexOf('/') + 1) + "/");
        }
        var file = FILE.matcher(request.path().equals("/") ? "/index.html" : request.path());
        String type = file.matches() ? TYPES.get(file.group(2)) : null;
        try (InputStream content =
                type == null ? null : Assets.class.getResourceAsStream("/dev/warren/console/page/" + file.group(1))) {
            if (type == null || content == null) {
                throw Problem.notFound("The console has no file " + request.path());
            }
            return ConsoleResponse.of(200, type, content.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
