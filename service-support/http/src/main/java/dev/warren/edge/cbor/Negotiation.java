package dev.warren.edge.cbor;

import com.fasterxml.jackson.databind.util.RawValue;
import dev.warren.internal.codec.Cbor;
import dev.warren.messaging.requests.Format;
import io.micronaut.core.async.publisher.Publishers;
import io.micronaut.core.order.Ordered;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpHeaders;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ResponseFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.body.ByteBody;
import io.micronaut.http.server.annotation.PreMatching;
import io.micronaut.http.server.types.CustomizableResponseType;
import io.micronaut.web.router.RouteAttributes;
import io.micronaut.web.router.RouteInfo;
import io.micronaut.web.router.Router;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Lets every JSON route also accept and produce CBOR, by presenting the request to the router as JSON. It does not
 * change routes that declare CBOR, forwarded requests, problems or streams.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
public final class Negotiation implements Ordered {

    /** The content type under which a body in CBOR comes to the reader of JSON. */
    public static final String SENT_AS_CBOR = "application/json;sent-as=cbor";

    private static final MediaType JSON = MediaType.APPLICATION_JSON_TYPE;
    private static final MediaType CBOR = MediaType.of(Cbor.MEDIA_TYPE);
    private static final Pattern NAMED = Pattern.compile(Cbor.MEDIA_TYPE + "(?![\\w+-])", Pattern.CASE_INSENSITIVE);

    private final Router router;

    Negotiation(Router router) {
        this.router = router;
    }

    @RequestFilter
    @PreMatching
    void asJson(HttpRequest<?> request) {
        if (!(request.getHeaders() instanceof MutableHttpHeaders headers)) {
            return;
        }
        if (namesCbor(headers, HttpHeaders.CONTENT_TYPE) && knowsJsonOnly(request, RouteInfo::getConsumes)) {
            headers.set(HttpHeaders.CONTENT_TYPE, SENT_AS_CBOR);
        }
        if (namesCbor(headers, HttpHeaders.ACCEPT)
                && Accept.format(request) == Format.CBOR
                && knowsJsonOnly(request, RouteInfo::getProduces)) {
            String accepted = String.join(",", headers.getAll(HttpHeaders.ACCEPT));
            headers.set(HttpHeaders.ACCEPT, NAMED.matcher(accepted).replaceAll(MediaType.APPLICATION_JSON));
            request.setAttribute(Accept.TRANSCODED, true);
        }
    }

    private static boolean namesCbor(HttpHeaders headers, String name) {
        for (String value : headers.getAll(name)) {
            if (!value.equals(MediaType.APPLICATION_JSON)
                    && NAMED.matcher(value).find()) {
                return true;
            }
        }
        return false;
    }

    private boolean knowsJsonOnly(HttpRequest<?> request, Function<RouteInfo<?>, List<MediaType>> types) {
        var known = router.findAny(request).stream()
                .filter(route -> route.getHttpMethod() == request.getMethod())
                .flatMap(route -> types.apply(route.getRouteInfo()).stream())
                .toList();
        return known.contains(JSON) && !known.contains(CBOR);
    }

    @ResponseFilter
    void asAccepted(HttpRequest<?> request, MutableHttpResponse<?> response) {
        if (RouteAttributes.getRouteInfo(request)
                .filter(route -> route.getProduces().contains(JSON))
                .isEmpty()) {
            return;
        }
        response.header(HttpHeaders.VARY, HttpHeaders.ACCEPT);
        if (Accept.isTranscoded(request) && isOneJsonValue(response)) {
            transcode(response);
        }
    }

    private static boolean isOneJsonValue(MutableHttpResponse<?> response) {
        Object body = response.body();
        boolean streams = Publishers.isConvertibleToPublisher(body)
                || body instanceof ByteBody
                || body instanceof InputStream
                || body instanceof CustomizableResponseType;
        return !streams && response.getContentType().orElse(JSON).equals(JSON);
    }

    private static void transcode(MutableHttpResponse<?> response) {
        String tag = response.getHeaders().get(HttpHeaders.ETAG);
        if (tag != null && tag.endsWith("\"")) {
            response.getHeaders().set(HttpHeaders.ETAG, Accept.cborTag(tag));
        }
        Object body = response.body();
        // Text and bytes are JSON that is written already.
        if (body instanceof CharSequence json) {
            response.body(new RawValue(json.toString()));
        } else if (body instanceof byte[] json) {
            response.body(new RawValue(new String(json, StandardCharsets.UTF_8)));
        }
        if (body != null || response.getContentType().isPresent()) {
            response.contentType(CBOR).bodyWriter(null);
        }
    }

    /** The last to see an answer, when errors have become problems. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
