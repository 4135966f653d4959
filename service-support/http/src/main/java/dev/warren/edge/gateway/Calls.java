package dev.warren.edge.gateway;

import dev.warren.edge.discovery.Addresses;
import dev.warren.edge.gateway.Targets.Target;
import dev.warren.edge.proxies.Proxies;
import dev.warren.edge.tracing.RequestContext;
import dev.warren.internal.events.Traces;
import dev.warren.internal.events.Tracing;
import dev.warren.messaging.registry.Instance;
import io.micronaut.http.ByteBodyHttpResponse;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MutableHttpHeaders;
import io.micronaut.http.MutableHttpRequest;
import io.micronaut.http.body.ByteBody.SplitBackpressureMode;
import io.micronaut.http.client.RawHttpClient;
import io.micronaut.http.client.annotation.Client;
import io.micronaut.http.client.exceptions.HttpClientException;
import io.micronaut.http.server.netty.NettyHttpRequest;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import jakarta.inject.Singleton;
import java.io.EOFException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/** Sends a request to one instance. Bodies stream in both directions. Never blocks. Thread-safe. */
@Singleton
record Calls(@Client("gateway") RawHttpClient client, Addresses addresses, Proxies proxies, Tracing tracing) {

    /** The client sets the first three itself, and {@code Forwarded} replaces the others. */
    private static final List<String> REMOVED = List.of(
            HttpHeaders.HOST,
            HttpHeaders.CONTENT_LENGTH,
            HttpHeaders.EXPECT,
            "X-Forwarded-For",
            "X-Forwarded-Host",
            "X-Forwarded-Port",
            "X-Forwarded-Prefix",
            "X-Forwarded-Proto");

    /**
     * Sends the request, whose body stays readable for a retry. The caller must read or close the response.
     *
     * @param timeout until the response begins; afterwards the result fails with a {@code TimeoutException}
     */
    CompletableFuture<ByteBodyHttpResponse<?>> send(
            NettyHttpRequest<?> request, Instance to, Target target, Duration timeout) {
        Span span = startSpan(request, to);
        Supplier<MutableHttpRequest<?>> copy = () -> copy(request, to, target, timeout, span);
        var result = Tunnel.of(request)
                .map(it -> it.open(to, copy.get(), timeout))
                .orElseGet(() -> exchange(request, copy).orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS));
        // The dependent stage is not returned, because it would wrap failures in a CompletionException.
        result.whenComplete((response, thrown) -> endSpan(span, response, thrown));
        return result;
    }

    /** Identifies the caller for the strategy {@code same-caller}. */
    String caller(HttpRequest<?> request) {
        HttpHeaders headers = request.getHeaders();
        return headers.findFirst("X-Warren-Caller")
                .or(headers::getAuthorization)
                .orElseGet(() -> proxies.original(request).address());
    }

    private CompletableFuture<ByteBodyHttpResponse<?>> exchange(
            NettyHttpRequest<?> request, Supplier<MutableHttpRequest<?>> copy) {
        var result = new CompletableFuture<ByteBodyHttpResponse<?>>();
        // The part that stays for a retry is buffered in memory, up to max-request-size.
        var body = request.byteBody().split(SplitBackpressureMode.FASTEST);
        var pending = new PendingCall();
        Mono.fromSupplier(copy)
                .doOnNext(pending::sending)
                .flatMap(sent -> Mono.from(client.exchange(sent, body, null)))
                .doOnNext(response -> pending.responded())
                .doOnError(thrown -> pending.failed())
                .subscribe(
                        response -> complete(result, (ByteBodyHttpResponse<?>) response),
                        result::completeExceptionally);
        ChannelFuture callerLeft = request.getChannelHandlerContext().channel().closeFuture();
        ChannelFutureListener abort = it -> result.completeExceptionally(new EOFException());
        callerLeft.addListener(abort);
        result.whenComplete((response, thrown) -> {
            callerLeft.removeListener(abort);
            if (thrown != null) {
                pending.abandon();
            }
        });
        return result;
    }

    private static void complete(CompletableFuture<ByteBodyHttpResponse<?>> result, ByteBodyHttpResponse<?> response) {
        // A forwarded 101 would make the caller read what follows as another protocol.
        if (response.code() < 200 || response.code() > 599) {
            result.completeExceptionally(
                    new HttpClientException("The instance returned the unexpected status " + response.code()));
        }
        if (!result.complete(response)) {
            response.close();
        }
    }

    private MutableHttpRequest<?> copy(
            HttpRequest<?> request, Instance to, Target target, Duration timeout, Span span) {
        String uri = URI.create(addresses.of(to) + target.path()).toString();
        MutableHttpRequest<?> copy = HttpRequest.create(request.getMethod(), uri, request.getMethodName());
        MutableHttpHeaders headers = copy.getHeaders();
        ProxyHeaders.copy(request.getHeaders(), headers);
        REMOVED.forEach(headers::remove);
        if (to.profile().foreign() && target.by().equals(Target.BY_NAME)) {
            // Tools call every instance by name with an operator's token, which a foreign instance must not get.
            headers.remove(HttpHeaders.AUTHORIZATION);
        }
        headers.add(HttpHeaders.FORWARDED, ProxyHeaders.forwarded(proxies.original(request)));
        headers.add(HttpHeaders.VIA, ProxyHeaders.VIA);
        headers.set(RequestContext.REQUEST_ID_HEADER, RequestContext.idOf(request));
        headers.set(ProxyHeaders.TIMEOUT, Long.toString(timeout.toMillis()));
        headers.set(Traces.HEADER, Traces.header(span.getSpanContext()));
        return copy;
    }

    private Span startSpan(HttpRequest<?> request, Instance to) {
        String method = request.getMethod() == HttpMethod.CUSTOM ? "HTTP" : request.getMethodName();
        SpanContext parent = RequestContext.spanOf(request).getSpanContext();
        return tracing.begin(SpanKind.CLIENT, method, parent)
                .setAttribute("http.request.method", method.equals("HTTP") ? "_OTHER" : method)
                .setAttribute("peer.service", to.service())
                .setAttribute("server.address", to.address())
                .setAttribute("server.port", to.port());
    }

    private static void endSpan(Span span, ByteBodyHttpResponse<?> response, Throwable thrown) {
        if (thrown == null) {
            span.setAttribute("http.response.status_code", response.code()).end();
        } else if (thrown instanceof CancellationException) {
            Tracing.fail(span, "cancelled");
        } else {
            Tracing.fail(span, Failure.of(thrown).name().toLowerCase(Locale.ROOT));
        }
    }
}
