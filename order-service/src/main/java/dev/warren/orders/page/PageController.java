package dev.warren.orders.page;

import dev.warren.edge.caching.Conditional;
import dev.warren.edge.problem.ProblemException;
import dev.warren.edge.security.PartsOfPage;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.security.annotation.Secured;
import io.micronaut.security.rules.SecurityRule;
import io.swagger.v3.oas.annotations.Hidden;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.regex.Pattern;

/** The live page and its parts: open to everybody, as it shows what whoever looks at it may ask for. Each part is read once. Thread-safe. */
@Hidden
@Controller
@PartsOfPage
@Secured(SecurityRule.IS_ANONYMOUS)
final class PageController {

    /** Nothing from elsewhere, and no script or style but those beside the page. */
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    /** Kept, and asked for again each time: a new version of the page is never mixed with an old one. */
    private static final String REVALIDATED = "no-cache";

    private final ConcurrentMap<String, Asset> assets = new ConcurrentHashMap<>();

    @Get(value = "/", produces = MediaType.ALL)
    HttpResponse<byte[]> page(HttpRequest<?> request) {
        return answer(request, Asset.OWN, "index.html");
    }

    @Get(value = "/page/{name}", produces = MediaType.ALL)
    HttpResponse<byte[]> part(HttpRequest<?> request, String name) {
        return answer(request, Asset.OWN, name);
    }

    /** Serves the components and the design that the page shares with the library's console. */
    @Get(value = "/page/console/{name}", produces = MediaType.ALL)
    HttpResponse<byte[]> sharedPart(HttpRequest<?> request, String name) {
        return answer(request, Asset.CONSOLE, name);
    }

    private HttpResponse<byte[]> answer(HttpRequest<?> request, String folder, String name) {
        Asset asset = assets.computeIfAbsent(
                folder + name,
                it -> Asset.find(folder, name).orElseThrow(() -> ProblemException.notFound("page resource", name)));
        return Conditional.answer(request, asset.version(), asset.bytes())
                .contentType(asset.mediaType())
                .header(HttpHeaders.CACHE_CONTROL, REVALIDATED)
                .header("Content-Security-Policy", POLICY);
    }

    /**
     * A part of the page, as it lies on the class path. Immutable.
     *
     * @param version another one for other bytes
     */
    record Asset(byte[] bytes, String mediaType, String version) {

        static final String OWN = "/page/";
        static final String CONSOLE = "/dev/warren/console/page/";

        private static final Map<String, String> MEDIA_TYPES = Map.of(
                "html", MediaType.TEXT_HTML,
                "css", "text/css",
                "js", "text/javascript",
                "svg", "image/svg+xml");

        /** Allows no slash and only one dot, so a name cannot leave its folder. */
        private static final Pattern NAME = Pattern.compile("[a-z-]{1,40}\\.([a-z]{2,4})");

        private static final int VERSION_BYTES = 12;

        /** Empty if there is none of that name. Reads the class path. */
        static Optional<Asset> find(String folder, String name) {
            var parts = NAME.matcher(name);
            if (!parts.matches() || !MEDIA_TYPES.containsKey(parts.group(1))) {
                return Optional.empty();
            }
            try (InputStream resource = Asset.class.getResourceAsStream(folder + name)) {
                if (resource == null) {
                    return Optional.empty();
                }
                byte[] bytes = resource.readAllBytes();
                return Optional.of(new Asset(bytes, MEDIA_TYPES.get(parts.group(1)), version(bytes)));
            } catch (IOException e) {
                throw new UncheckedIOException(folder + name + " cannot be read from the class path", e);
            }
        }

        private static String version(byte[] bytes) {
            try {
                byte[] digest = MessageDigest.getInstance("SHA-256").digest(bytes);
                return HexFormat.of().formatHex(Arrays.copyOf(digest, VERSION_BYTES));
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("SHA-256 is not available in this JVM", e);
            }
        }
    }
}
