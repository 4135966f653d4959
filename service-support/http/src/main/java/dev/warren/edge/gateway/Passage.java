package dev.warren.edge.gateway;

import dev.warren.edge.discovery.Instances;
import dev.warren.edge.gateway.Targets.Target;
import dev.warren.edge.tracing.RequestContext;
import dev.warren.internal.support.UntrustedPeerException;
import dev.warren.messaging.registry.Instance;
import io.micronaut.http.ByteBodyHttpResponse;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.ServerHttpRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Forwards one request. It asks the next instance when an attempt fails or is slow, and uses the first response. Never
 * blocks. To be used once.
 */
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
    private final List<Attempt> pending = new ArrayList<>();

    /** Attempts end on different threads, so every change of state is a step. A bug must not leave the caller waiting. */
    private final Executor steps = new SerialExecutor(bug -> fail(Outcome.ABORTED, bug));

    private int tries;
    private boolean sent;
    private boolean timedOut;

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
        steps.execute(() ->
                next().ifPresentOrElse(this::ask, () -> fail(Outcome.UNAVAILABLE, Answers.away(target.service()))));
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
        tried.add(instance.id());
        boolean other = instances.of(target.service()).stream().anyMatch(this::isLeft);
        Duration left = deadline.left();
        Tunnel.of(request).ifPresent(it -> it.tell(added(instance)));
        var call = calls.send(request, instance, target, left);
        var attempt = new Attempt(tries, instance, left, call);
        pending.add(attempt);
        instances.calling(instance, call);
        call.whenComplete((response, thrown) -> steps.execute(() -> heard(attempt, response, thrown)));
        Duration patience = Retrying.patience(repeatable, other, tries, settings.tryTimeout(), left);
        if (patience.compareTo(left) < 0) {
            call.copy()
                    .completeOnTimeout(null, patience.toNanos(), TimeUnit.NANOSECONDS)
                    .thenRun(() -> steps.execute(() -> askAnotherIfPending(attempt)));
        }
    }

    /** The slow attempt stays open, because the other instances may be dead, frozen or gone by now. */
    private void askAnotherIfPending(Attempt slow) {
        if (slow.call().isDone() || answer.isDone()) {
            return;
        }
        instances.failed(slow.instance(), Failure.TIMEOUT.words());
        if (Retrying.goesOn(Failure.TIMEOUT, repeatable, tries, deadline.left())) {
            next().ifPresent(this::ask);
        }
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

    private void heard(Attempt attempt, ByteBodyHttpResponse<?> response, Throwable thrown) {
        pending.remove(attempt);
        Instance from = attempt.instance();
        if (answer.isDone()) {
            drop(response);
            return;
        }
        if (thrown == null && !Answers.isUnwell(response)) {
            instances.succeeded(from);
            succeed(from, response);
            return;
        }
        Failure failure = thrown == null ? Failure.UNWELL : Failure.of(thrown);
        // A caller that hardly waits must not make every instance look dead.
        boolean impatient = failure == Failure.TIMEOUT && attempt.timeout().compareTo(settings.tryTimeout()) < 0;
        if (failure != Failure.NOT_ITS_OWN && !impatient) {
            instances.failed(from, UntrustedPeerException.wrong(thrown).orElseGet(failure::words));
        }
        if (failure == Failure.BROKEN) {
            // Broken may mean no more than a connection that had been idle for too long.
            tried.remove(from.id());
        }
        sent |= failure != Failure.UNREACHABLE;
        timedOut |= failure == Failure.TIMEOUT && !impatient;
        boolean isReplaced = pending.stream().anyMatch(it -> it.number() > attempt.number());
        if (!isReplaced && Retrying.goesOn(failure, repeatable, tries, deadline.left())) {
            next().ifPresent(this::ask);
        }
        if (!pending.isEmpty() && failure != Failure.NOT_ITS_OWN) {
            drop(response);
            return;
        }
        switch (failure) {
            case UNWELL -> succeed(from, response);
            case NOT_ITS_OWN -> fail(Outcome.ABORTED, Answers.unread(thrown));
            case TIMEOUT -> fail(timedOut ? Outcome.TIMEOUT : Outcome.IMPATIENT, Answers.late(target.service()));
            case BROKEN -> fail(Outcome.BROKEN, Answers.brokenOff(target.service()));
            case UNREACHABLE ->
                fail(Outcome.UNAVAILABLE, sent ? Answers.brokenOff(target.service()) : Answers.away(target.service()));
        }
    }

    private static void drop(@Nullable ByteBodyHttpResponse<?> response) {
        if (response != null) {
            Upstream.drop(response);
        }
    }

    private void succeed(Instance from, ByteBodyHttpResponse<?> response) {
        outcome = Outcome.ANSWERED;
        var passed = Answers.of(request, response);
        added(from).forEach(passed.getHeaders()::set);
        cancelPending();
        answer.complete(passed);
    }

    private void fail(Outcome how, Throwable thrown) {
        outcome = how;
        cancelPending();
        answer.completeExceptionally(thrown);
    }

    private void cancelPending() {
        pending.forEach(attempt -> attempt.call().cancel(false));
    }

    private record Attempt(
            int number, Instance instance, Duration timeout, CompletableFuture<ByteBodyHttpResponse<?>> call) {}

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
         * How long an attempt runs before the next one starts.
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
