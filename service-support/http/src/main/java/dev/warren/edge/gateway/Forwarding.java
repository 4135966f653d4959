package dev.warren.edge.gateway;

import dev.warren.edge.gateway.Targets.Target;
import dev.warren.edge.tracing.RequestContext;
import dev.warren.internal.support.UntrustedPeerException;
import dev.warren.messaging.registry.Instance;
import io.micronaut.http.ByteBodyHttpResponse;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.server.netty.NettyHttpRequest;
import io.netty.channel.EventLoop;
import java.io.EOFException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Forwards one request. It tries the next instance when an attempt fails or is slow, and uses the first response. Its
 * state changes only on the event loop of the caller's connection.
 */
final class Forwarding {

    /** The label {@code outcome} of the metric {@code warren.gateway.requests}. */
    enum Outcome {
        ANSWERED,
        UNAVAILABLE,
        BROKEN,
        TIMEOUT,
        /** The request timed out at an instance that had less time than the try timeout. */
        IMPATIENT,
        ABORTED
    }

    private record Attempt(
            int number, Instance instance, Duration timeout, CompletableFuture<ByteBodyHttpResponse<?>> call) {}

    private final NettyHttpRequest<?> request;
    private final Target target;
    private final Gateway gateway;
    private final Duration tryTimeout;
    private final boolean isRepeatable;
    private final long deadline;
    private final EventLoop loop;
    private final Set<UUID> tried = new HashSet<>();
    private final List<Attempt> pending = new ArrayList<>();
    private final CompletableFuture<MutableHttpResponse<?>> result = new CompletableFuture<>();

    private int tries;
    private boolean wasSent;
    private boolean hasTimedOut;
    private Outcome outcome = Outcome.ABORTED;

    Forwarding(NettyHttpRequest<?> request, Target target, Gateway gateway) {
        this.request = request;
        this.target = target;
        this.gateway = gateway;
        GatewaySettings settings = gateway.settings();
        tryTimeout = settings.tryTimeout();
        isRepeatable = RetryPolicy.isRepeatable(request) && Tunnel.of(request).isEmpty();
        Duration timeout = ProxyHeaders.timeout(request.getHeaders().get(ProxyHeaders.TIMEOUT), settings.timeout());
        deadline = System.nanoTime() + timeout.toNanos();
        loop = request.getChannelHandlerContext().channel().eventLoop();
    }

    CompletionStage<MutableHttpResponse<?>> start() {
        onLoop(() -> next().ifPresentOrElse(
                        this::send, () -> fail(Outcome.UNAVAILABLE, GatewayProblems.noInstance(target.service()))));
        return result;
    }

    Outcome outcome() {
        return outcome;
    }

    int tries() {
        return tries;
    }

    /** Attempts end on other threads. A bug in a step must not leave the caller waiting. */
    private void onLoop(Runnable step) {
        loop.execute(() -> {
            try {
                step.run();
            } catch (RuntimeException | Error bug) {
                fail(Outcome.ABORTED, bug);
            }
        });
    }

    private Duration timeLeft() {
        return Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
    }

    private List<Instance> candidates() {
        return gateway.live().of(target.service()).stream()
                .filter(it -> target.eligible().test(it) && !tried.contains(it.id()))
                .toList();
    }

    private Optional<Instance> next() {
        return gateway.balancer().next(candidates(), () -> gateway.calls().caller(request));
    }

    private void send(Instance instance) {
        tries++;
        tried.add(instance.id());
        Duration left = timeLeft();
        Duration wait = RetryPolicy.timeout(isRepeatable, !candidates().isEmpty(), tries, tryTimeout, left);
        Tunnel.of(request).ifPresent(it -> it.addResponseHeaders(responseHeaders(instance)));
        var call = gateway.calls().send(request, instance, target, left);
        var attempt = new Attempt(tries, instance, left, call);
        pending.add(attempt);
        gateway.balancer().calling(instance.id(), call);
        call.whenComplete((response, thrown) -> onLoop(() -> ended(attempt, response, thrown)));
        if (wait.compareTo(left) < 0) {
            var timer = loop.schedule(() -> onLoop(() -> hedge(attempt)), wait.toNanos(), TimeUnit.NANOSECONDS);
            call.whenComplete((response, thrown) -> timer.cancel(false));
        }
    }

    /** The slow attempt stays open, because the other instances may be dead, frozen or gone by now. */
    private void hedge(Attempt slow) {
        if (!slow.call().isDone() && !result.isDone()) {
            gateway.ejections().failed(slow.instance(), Failure.TIMEOUT.description);
            retryIfAllowed(Failure.TIMEOUT);
        }
    }

    private void retryIfAllowed(Failure failure) {
        if (RetryPolicy.allowsRetry(failure, isRepeatable, tries, timeLeft())) {
            next().ifPresent(this::send);
        }
    }

    private void ended(Attempt attempt, ByteBodyHttpResponse<?> response, Throwable thrown) {
        pending.remove(attempt);
        Instance instance = attempt.instance();
        if (result.isDone()) {
            discard(response);
            return;
        }
        if (thrown == null && !RetryPolicy.isUnavailable(response)) {
            gateway.ejections().succeeded(instance);
            respond(instance, response);
            return;
        }
        Failure failure = thrown == null ? Failure.UNAVAILABLE : Failure.of(thrown);
        // A caller with a short timeout must not make every instance look dead.
        boolean isImpatient = failure == Failure.TIMEOUT && attempt.timeout().compareTo(tryTimeout) < 0;
        if (failure != Failure.ABORTED && !isImpatient) {
            gateway.ejections()
                    .failed(instance, UntrustedPeerException.wrong(thrown).orElse(failure.description));
        }
        if (failure == Failure.BROKEN) {
            // The pooled connection may only have been idle for too long.
            tried.remove(instance.id());
        }
        wasSent |= failure != Failure.UNREACHABLE;
        hasTimedOut |= failure == Failure.TIMEOUT && !isImpatient;
        if (pending.stream().noneMatch(it -> it.number() > attempt.number())) {
            retryIfAllowed(failure);
        }
        if (!pending.isEmpty() && failure != Failure.ABORTED) {
            discard(response);
            return;
        }
        String service = target.service();
        switch (failure) {
            case UNAVAILABLE -> respond(instance, response);
            case ABORTED ->
                fail(Outcome.ABORTED, thrown instanceof EOFException ? GatewayProblems.incompleteBody() : thrown);
            case TIMEOUT -> fail(hasTimedOut ? Outcome.TIMEOUT : Outcome.IMPATIENT, GatewayProblems.timeout(service));
            case BROKEN -> fail(Outcome.BROKEN, GatewayProblems.badGateway(service));
            case UNREACHABLE ->
                fail(
                        Outcome.UNAVAILABLE,
                        wasSent ? GatewayProblems.badGateway(service) : GatewayProblems.noInstance(service));
        }
    }

    /** The client reads the rest of the body for at most five seconds, and then closes the connection. */
    private static void discard(@Nullable ByteBodyHttpResponse<?> response) {
        if (response != null) {
            response.close();
        }
    }

    private void respond(Instance from, ByteBodyHttpResponse<?> response) {
        MutableHttpResponse<?> copy = HttpResponse.status(response.code(), response.reason());
        ProxyHeaders.copy(response.getHeaders(), copy.getHeaders());
        responseHeaders(from).forEach(copy.getHeaders()::set);
        if (request.getMethod() == HttpMethod.HEAD || response.code() == 204 || response.code() == 304) {
            response.close();
        } else {
            copy.body(response.byteBody());
        }
        finish(Outcome.ANSWERED);
        result.complete(copy);
    }

    private Map<String, String> responseHeaders(Instance from) {
        var headers = new HashMap<String, String>();
        String service = URLEncoder.encode(target.service(), StandardCharsets.UTF_8);
        String route = "service=%s; instance=%s; by=%s; tries=%s".formatted(service, from.id(), target.by(), tries);
        headers.put("X-Warren-Route", route);
        headers.put(RequestContext.REQUEST_ID_HEADER, RequestContext.idOf(request));
        if (from.profile().foreign() && target.rule() == Rule.NONE) {
            // Its scripts would run in the origin of the live page, which holds an operator's token.
            headers.put("Content-Security-Policy", "sandbox; default-src 'none'; frame-ancestors 'none'");
        }
        return headers;
    }

    private void fail(Outcome how, Throwable thrown) {
        finish(how);
        result.completeExceptionally(thrown);
    }

    private void finish(Outcome how) {
        outcome = how;
        pending.forEach(attempt -> attempt.call().cancel(false));
    }

    /** Decides whether and when a request is sent to another instance. */
    static final class RetryPolicy {

        static final int MAX_TRIES = 3;

        private static final Set<String> IDEMPOTENT = Set.of("GET", "HEAD", "PUT", "DELETE", "OPTIONS");

        private RetryPolicy() {}

        static boolean isRepeatable(HttpRequest<?> request) {
            return IDEMPOTENT.contains(request.getMethodName())
                    || request.getMethod() == HttpMethod.POST
                            && request.getHeaders().contains("Idempotency-Key");
        }

        /** An instance that asks for another token is working. */
        static boolean isUnavailable(HttpResponse<?> response) {
            return response.code() >= 502
                    && response.code() <= 504
                    && !response.getHeaders().contains(HttpHeaders.WWW_AUTHENTICATE);
        }

        static boolean allowsRetry(Failure failure, boolean isRepeatable, int tries, Duration left) {
            boolean isSafe = failure == Failure.UNREACHABLE || isRepeatable && failure != Failure.ABORTED;
            return isSafe && tries < MAX_TRIES && !left.isZero();
        }

        /** Returns how long an attempt runs before the next one starts. */
        static Duration timeout(boolean isRepeatable, boolean hasOther, int tries, Duration tryTimeout, Duration left) {
            return isRepeatable && hasOther && tries < MAX_TRIES && tryTimeout.compareTo(left) < 0 ? tryTimeout : left;
        }
    }
}
