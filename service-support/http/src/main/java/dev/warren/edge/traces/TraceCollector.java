package dev.warren.edge.traces;

import dev.warren.edge.discovery.Addresses;
import dev.warren.edge.discovery.LiveInstances;
import dev.warren.edge.security.SecuritySettings;
import dev.warren.edge.traces.SpanStore.TraceSettings;
import dev.warren.edge.traces.Trace.Missing;
import dev.warren.messaging.registry.Instance;
import io.micronaut.core.type.Argument;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.client.HttpClient;
import io.micronaut.http.client.annotation.Client;
import io.micronaut.http.client.exceptions.ContentLengthExceededException;
import io.micronaut.http.client.exceptions.HttpClientResponseException;
import jakarta.inject.Singleton;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Asks all other live instances for their spans of a trace, all at once. Never blocks. Thread-safe. */
@Singleton
final class TraceCollector {

    private final LiveInstances instances;
    private final Addresses addresses;
    private final HttpClient client;
    private final TraceSettings settings;
    private final Optional<SecuritySettings> security;

    TraceCollector(
            LiveInstances instances,
            Addresses addresses,
            @Client("gateway") HttpClient client,
            TraceSettings settings,
            Optional<SecuritySettings> security) {
        this.security = security;
        this.instances = instances;
        this.addresses = addresses;
        this.client = client;
        this.settings = settings;
    }

    /**
     * A trace with what the others know of it; who does not answer in time is named.
     *
     * @param self not asked
     * @param authorization whoever asks shows the others what it has shown this instance
     */
    CompletableFuture<Trace> complete(Trace own, @Nullable UUID self, @Nullable String authorization) {
        return Flux.fromIterable(instances.all())
                .filter(instance ->
                        !instance.id().equals(self) && !instance.profile().foreign())
                .flatMap(instance -> ask(instance, own.traceId(), authorization), Integer.MAX_VALUE)
                .reduce(own, Trace::with)
                .map(Trace::inOrder)
                .toFuture();
    }

    private Mono<Trace> ask(Instance instance, String trace, @Nullable String authorization) {
        return addresses
                .consoleOf(instance)
                .map(console -> askConsole(instance, console, trace))
                .orElseGet(() -> askEdge(instance, trace, authorization))
                .timeout(settings.timeout())
                // A service without this route keeps no spans.
                .onErrorComplete(thrown -> hasStatus(thrown, HttpStatus.NOT_FOUND))
                .onErrorResume(thrown -> Mono.just(
                        Trace.without(trace, new Missing(instance.service(), instance.id(), reason(thrown)))));
    }

    /** A verified token opens the whole shop, so it is sent only to an instance that asks for one. */
    private Mono<Trace> askEdge(Instance instance, String trace, @Nullable String authorization) {
        URI uri = addresses.of(instance).resolve("/traces/" + trace + "?local=true");
        Mono<Trace> anonymously = Mono.defer(() -> Mono.from(client.retrieve(HttpRequest.GET(uri), Trace.class)));
        if (authorization == null) {
            return anonymously;
        }
        Mono<Trace> withToken = Mono.defer(() -> Mono.from(
                client.retrieve(HttpRequest.GET(uri).header(HttpHeaders.AUTHORIZATION, authorization), Trace.class)));
        return security.isEmpty()
                ? withToken
                : anonymously.onErrorResume(TraceCollector::asksForToken, thrown -> withToken);
    }

    /** Under a rate limit, a 429 with a challenge takes the place of the 401. */
    private static boolean asksForToken(Throwable thrown) {
        return hasStatus(thrown, HttpStatus.UNAUTHORIZED)
                || hasStatus(thrown, HttpStatus.FORBIDDEN)
                || (hasStatus(thrown, HttpStatus.TOO_MANY_REQUESTS)
                        && ((HttpClientResponseException) thrown)
                                .getResponse()
                                .getHeaders()
                                .contains(HttpHeaders.WWW_AUTHENTICATE));
    }

    private Mono<Trace> askConsole(Instance instance, URI console, String trace) {
        String signature = security.flatMap(it -> it.sign("spans:" + trace))
                .map("&signature="::concat)
                .orElse("");
        var request = addresses.consoleRequest(console, "spans?trace=" + trace + signature);
        return Mono.from(client.retrieve(request, Argument.listOf(Trace.Step.class)))
                .map(spans -> new Trace(
                        trace, spans.stream().map(it -> it.recordedBy(instance)).toList(), List.of()));
    }

    private static boolean hasStatus(Throwable thrown, HttpStatus status) {
        return thrown instanceof HttpClientResponseException refused && refused.code() == status.getCode();
    }

    private String reason(Throwable thrown) {
        return switch (thrown) {
            case TimeoutException late -> "no response within " + settings.timeout();
            case ContentLengthExceededException tooLong ->
                "the response is too large; query this instance directly with local=true";
            case HttpClientResponseException refused ->
                "returned status " + refused.getStatus().getCode();
            default -> "cannot be reached";
        };
    }
}
