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
import io.micronaut.http.ServerHttpRequest;
import io.micronaut.http.body.ByteBody.SplitBackpressureMode;
import io.micronaut.http.client.RawHttpClient;
import io.micronaut.http.client.annotation.Client;
import io.micronaut.http.client.exceptions.HttpClientException;
import io.micronaut.http.server.netty.NettyHttpRequest;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import jakarta.inject.Singleton;
import java.io.EOFException;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/** Calls of single instances. Never blocks; bodies stream both ways. Thread-safe. */
@Singleton
final class Calls {

    /** The client and this gateway say these themselves. */
    private static final Set<String> SAID_ANEW = Headers.caseless(
            HttpHeaders.HOST,
            HttpHeaders.CONTENT_LENGTH,
            HttpHeaders.EXPECT,
            Deadline.HEADER,
            "X-Forwarded-For",
            "X-Forwarded-Host",
            "X-Forwarded-Port",
            "X-Forwarded-Prefix",
            "X-Forwarded-Proto",
            RequestContext.REQUEST_ID_HEADER);

    private static final int FIRST_STATUS = 200;
    private static final int LAST_STATUS = 599;

    private final RawHttpClient client;
    private final Addresses addresses;
    private final Proxies proxies;
    private final Tracing tracing;

    Calls(@Client("gateway") RawHttpClient client, Addresses addresses, Proxies proxies, Tracing tracing) {
        this.client = client;
        this.addresses = addresses;
        this.proxies = proxies;
        this.tracing = tracing;
    }

    /**
     * Sends a request as it is. Its body stays readable, so that it can be sent again.
     *
     * @param left how long the caller waits for the answer to begin, which the instance is told
     * @return the answer, to be read or closed; otherwise a {@code TimeoutException}, or what the client throws
     */
    CompletableFuture<ByteBodyHttpResponse<?>> send(
            ServerHttpRequest<?> request, Instance to, Target target, Duration left) {
        Span span = begin(request, to);
        Supplier<MutableHttpRequest<?>> copy = () -> copy(request, to, target, left, span);
        var answer = Tunnel.of(request)
                .map(it -> it.open(to, copy.get(), left))
                .orElseGet(() -> exchange(request, copy, left));
        // Beside the answer: what follows from it would tell of failures in another form.
        answer.whenComplete((response, thrown) -> end(span, response, thrown));
        return answer;
    }

    /** Who is to keep an instance: as the caller names itself, or by its token, or by its address. */
    String caller(HttpRequest<?> request) {
        HttpHeaders headers = request.getHeaders();
        return headers.findFirst("X-Warren-Caller")
                .or(headers::getAuthorization)
                .orElseGet(() -> proxies.asked(request).address());
    }

    private CompletableFuture<ByteBodyHttpResponse<?>> exchange(
            ServerHttpRequest<?> request, Supplier<MutableHttpRequest<?>> copy, Duration patience) {
        var answer = new CompletableFuture<ByteBodyHttpResponse<?>>();
        // The slower of the two readers is the copy that stays, which waits in memory: no more than max-request-size.
        var body = request.byteBody().split(SplitBackpressureMode.FASTEST);
        var pending = new PendingCall();
        Mono.fromSupplier(copy)
                .doOnNext(pending::sending)
                .flatMap(sent -> Mono.from(client.exchange(sent, body, null)).doOnNext(begun -> {
                    pending.responded();
                    Upstream.note(sent, begun);
                }))
                .doOnError(thrown -> pending.failed())
                .map(ByteBodyHttpResponse.class::cast)
                .doOnNext(Calls::requireAnswer)
                .subscribe(
                        response -> {
                            if (!answer.complete(response)) {
                                Upstream.drop(response);
                            }
                        },
                        answer::completeExceptionally);
        answer.whenComplete((response, thrown) -> {
            if (thrown != null) {
                pending.abandon();
            }
        });
        failWhenCallerLeaves(request, answer);
        return answer.orTimeout(patience.toNanos(), TimeUnit.NANOSECONDS);
    }

    private static void failWhenCallerLeaves(ServerHttpRequest<?> request, CompletableFuture<?> answer) {
        if (request instanceof NettyHttpRequest<?> received) {
            ChannelFuture closed = received.getChannelHandlerContext().channel().closeFuture();
            ChannelFutureListener fail = it -> answer.completeExceptionally(new EOFException());
            closed.addListener(fail);
            answer.whenComplete((response, thrown) -> closed.removeListener(fail));
        }
    }

    private Span begin(ServerHttpRequest<?> request, Instance to) {
        String method = request.getMethod() == HttpMethod.CUSTOM ? "HTTP" : request.getMethodName();
        Span span = tracing.begin(
                SpanKind.CLIENT, method, RequestContext.spanOf(request).getSpanContext());
        span.setAttribute("http.request.method", method.equals("HTTP") ? "_OTHER" : method);
        span.setAttribute("peer.service", to.service());
        span.setAttribute("server.address", to.address());
        span.setAttribute("server.port", to.port());
        return span;
    }

    private static void end(Span span, ByteBodyHttpResponse<?> response, Throwable thrown) {
        if (thrown == null) {
            span.setAttribute("http.response.status_code", response.code());
            span.end();
        } else if (thrown instanceof CancellationException) {
            Tracing.fail(span, "cancelled");
        } else {
            Tracing.fail(span, Failure.of(thrown).name().toLowerCase(Locale.ROOT));
        }
    }

    /** 1xx are none, and passed on, 101 would make the caller take what follows for something else. */
    private static void requireAnswer(ByteBodyHttpResponse<?> response) {
        int status = response.code();
        if (status < FIRST_STATUS || status > LAST_STATUS) {
            Upstream.drop(response);
            throw new HttpClientException("The instance returned the unexpected status " + status);
        }
    }

    private MutableHttpRequest<?> copy(
            ServerHttpRequest<?> request, Instance to, Target target, Duration left, Span span) {
        MutableHttpRequest<?> copy = HttpRequest.create(
                request.getMethod(),
                URI.create(addresses.of(to) + target.path()).toString(),
                request.getMethodName());
        MutableHttpHeaders headers = copy.getHeaders();
        Headers.pass(request.getHeaders(), headers, SAID_ANEW);
        if (to.profile().foreign() && target.by().equals(Target.BY_NAME)) {
            // Operators' tools ask every instance so, and their token opens everything.
            headers.remove(HttpHeaders.AUTHORIZATION);
        }
        headers.add(Forwarded.HEADER, Forwarded.of(proxies.asked(request)));
        headers.add(Via.HEADER, Via.hop());
        headers.set(RequestContext.REQUEST_ID_HEADER, RequestContext.idOf(request));
        headers.set(Deadline.HEADER, Long.toString(left.toMillis()));
        headers.set(Traces.HEADER, Traces.header(span.getSpanContext()));
        return copy;
    }
}
