package dev.warren.edge.gateway;

import dev.warren.edge.discovery.Instances;
import dev.warren.edge.gateway.Targets.Target;
import dev.warren.edge.tracing.RequestContext;
import dev.warren.messaging.UntrustedPeerException;
import dev.warren.messaging.registry.Instance;
import io.micronaut.http.ByteBodyHttpResponse;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.ServerHttpRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** One request on its way: asks one instance after the other until one answers or the time is over. Never blocks. To be used once. */
final class Passage {

    /** Tells the caller who has answered, and why that one. */
    private static final String WAY = "X-Warren-Route";

    private final ServerHttpRequest<?> request;
    private final Target target;
    private final Instances instances;
    private final Calls calls;
    private final GatewaySettings settings;
    private final boolean repeatable;
    private final Deadline deadline;
    private final Set<UUID> tried = new HashSet<>();
    private final CompletableFuture<MutableHttpResponse<?>> answer = new CompletableFuture<>();
    private int tries;
    private Map<String, String> added = Map.of();
    private boolean sent;

    /** Unless something else ends it. */
    private Outcome outcome = Outcome.ABORTED;

    Passage(ServerHttpRequest<?> request, Target target, Instances instances, Calls calls, GatewaySettings settings) {
        this.request = request;
        this.target = target;
        this.instances = instances;
        this.calls = calls;
        this.settings = settings;
        this.repeatable = Retrying.isRepeatable(request) && Tunnel.of(request).isEmpty();
        this.deadline = Deadline.in(Deadline.patience(request.getHeaders().get(Deadline.HEADER), settings.timeout()));
    }

    /** @return the answer, a {@code ProblemException}, or what kept the request from being read */
    CompletionStage<MutableHttpResponse<?>> begin() {
        next().ifPresentOrElse(this::ask, () -> fail(Outcome.UNAVAILABLE, Answers.away(target.service())));
        return answer;
    }

    /** To be called when it has ended. */
    Outcome outcome() {
        return outcome;
    }

    /** How often another call had to be made. */
    int retries() {
        return Math.max(0, tries - 1);
    }

    private Optional<Instance> next() {
        return instances.next(target.service(), this::isLeft, () -> calls.caller(request));
    }

    private boolean isLeft(Instance instance) {
        return target.eligible().test(instance) && !tried.contains(instance.id());
    }

    private void ask(Instance instance) {
        tries++;
        boolean other = instances.of(target.service()).stream()
                .anyMatch(it -> isLeft(it) && !it.id().equals(instance.id()));
        Duration left = deadline.left();
        Duration patience = Retrying.patience(repeatable, other, tries, settings.tryTimeout(), left);
        added = added(instance);
        Tunnel.of(request).ifPresent(it -> it.tell(added));
        var call = calls.send(request, instance, target, left, patience);
        instances.calling(instance, call);
        call.handle((response, thrown) -> {
                    heard(instance, patience, response, thrown);
                    return null;
                })
                .exceptionally(bug -> {
                    // Otherwise the caller would wait for ever.
                    fail(Outcome.ABORTED, bug);
                    return null;
                });
    }

    /** The headers that this edge sets on an answer. */
    private Map<String, String> added(Instance from) {
        var headers = new HashMap<String, String>();
        String service = URLEncoder.encode(target.service(), StandardCharsets.UTF_8);
        headers.put(WAY, "service=%s; instance=%s; by=%s; tries=%s".formatted(service, from.id(), target.by(), tries));
        headers.put(RequestContext.REQUEST_ID_HEADER, RequestContext.idOf(request));
        if (from.profile().foreign() && target.rule() == Rule.NONE) {
            // A script of its own would run in the origin of the live page, which holds an operator's token.
            headers.put("Content-Security-Policy", "sandbox; default-src 'none'; frame-ancestors 'none'");
        }
        return headers;
    }

    private void heard(Instance from, Duration patience, ByteBodyHttpResponse<?> response, Throwable thrown) {
        if (thrown == null && !Answers.isUnwell(response)) {
            instances.succeeded(from);
            succeed(response);
            return;
        }
        Failure failure = thrown == null ? Failure.UNWELL : Failure.of(thrown);
        // A caller that hardly waits must not make every instance look dead.
        boolean impatient = failure == Failure.TIMEOUT && patience.compareTo(settings.tryTimeout()) < 0;
        if (failure != Failure.NOT_ITS_OWN && !impatient) {
            instances.failed(from, UntrustedPeerException.wrong(thrown).orElseGet(failure::words));
        }
        if (failure != Failure.BROKEN) {
            // Broken may mean no more than a connection that had been idle for too long.
            tried.add(from.id());
        }
        sent |= failure != Failure.UNREACHABLE;
        Optional<Instance> another =
                Retrying.goesOn(failure, repeatable, tries, deadline.left()) ? next() : Optional.empty();
        if (another.isPresent()) {
            if (response != null) {
                Upstream.drop(response);
            }
            ask(another.get());
            return;
        }
        switch (failure) {
            case UNWELL -> succeed(response);
            case NOT_ITS_OWN -> fail(Outcome.ABORTED, Answers.unread(thrown));
            case TIMEOUT -> fail(impatient ? Outcome.IMPATIENT : Outcome.TIMEOUT, Answers.late(target.service()));
            case BROKEN -> fail(Outcome.BROKEN, Answers.brokenOff(target.service()));
            case UNREACHABLE ->
                fail(Outcome.UNAVAILABLE, sent ? Answers.brokenOff(target.service()) : Answers.away(target.service()));
        }
    }

    private void succeed(ByteBodyHttpResponse<?> response) {
        outcome = Outcome.ANSWERED;
        var passed = Answers.of(request, response);
        added.forEach(passed.getHeaders()::set);
        answer.complete(passed);
    }

    private void fail(Outcome how, Throwable thrown) {
        outcome = how;
        answer.completeExceptionally(thrown);
    }

    /** Whether a request that failed at one instance is tried at another. Pure. */
    static final class Retrying {

        static final int MOST_TRIES = 3;

        /** Idempotent by RFC 9110; TRACE is not served. */
        private static final Set<HttpMethod> IDEMPOTENT =
                EnumSet.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.PUT, HttpMethod.DELETE, HttpMethod.OPTIONS);

        private Retrying() {}

        /** Whether it does no harm to send it twice. A POST with an idempotency key does none: that is what the key is for. */
        static boolean isRepeatable(HttpRequest<?> request) {
            return IDEMPOTENT.contains(request.getMethod())
                    || request.getMethod() == HttpMethod.POST
                            && request.getHeaders().contains("Idempotency-Key");
        }

        /** @param tries those that failed so far, this one included */
        static boolean goesOn(Failure failure, boolean repeatable, int tries, Duration left) {
            if (tries >= MOST_TRIES || left.isZero()) {
                return false;
            }
            return switch (failure) {
                case UNREACHABLE -> true;
                case BROKEN, TIMEOUT, UNWELL -> repeatable;
                case NOT_ITS_OWN -> false;
            };
        }

        /**
         * How long one instance is waited for.
         *
         * @param other whether there is another one that could be asked instead
         */
        static Duration patience(boolean repeatable, boolean other, int tries, Duration tryTimeout, Duration left) {
            boolean another = repeatable && other && tries < MOST_TRIES;
            return another && tryTimeout.compareTo(left) < 0 ? tryTimeout : left;
        }
    }

    /** How a request that was passed on ended. */
    enum Outcome {
        /** The owner answered, whatever it said. */
        ANSWERED,

        /** No instance could be asked, or reached. */
        UNAVAILABLE,

        /** The owner broke off before its answer began. */
        BROKEN,

        /** The owner's answer did not begin in time. */
        TIMEOUT,

        /** The caller waited for less than an instance is given. */
        IMPATIENT,

        /** The caller's request could not be read to its end. */
        ABORTED;

        /** As in metrics. */
        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
