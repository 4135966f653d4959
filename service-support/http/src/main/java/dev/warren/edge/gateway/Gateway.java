package dev.warren.edge.gateway;

import dev.warren.edge.discovery.Balancer;
import dev.warren.edge.discovery.Ejections;
import dev.warren.edge.discovery.LiveInstances;
import dev.warren.edge.gateway.Forwarding.Outcome;
import dev.warren.edge.gateway.Targets.Target;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.body.AvailableByteBody;
import io.micronaut.http.body.ByteBody.SplitBackpressureMode;
import io.micronaut.http.server.netty.NettyHttpRequest;
import jakarta.inject.Singleton;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Forwards a request that is admitted and passes the circuit breaker, and records the outcome. Never blocks. */
@Singleton
record Gateway(
        Admission admission,
        Breakers breakers,
        LiveInstances live,
        Balancer balancer,
        Ejections ejections,
        Calls calls,
        GatewaySettings settings,
        MeterRegistry meters) {

    /** Completes when the response begins. Fails with a {@code ProblemException}, or with the error of the body. */
    CompletionStage<MutableHttpResponse<?>> forward(NettyHttpRequest<?> request, Target target) {
        return admission
                .check(request, target)
                .thenCompose(admitted -> receive(request).thenCompose(received -> forwardAdmitted(request, admitted)));
    }

    /**
     * Completes when the whole body is in memory. An instance's time starts only then, so that a slow caller makes it
     * look neither slow nor dead. The server sees no body of a {@link Tunnel}.
     */
    private static CompletionStage<?> receive(NettyHttpRequest<?> request) {
        return request.byteBody() instanceof AvailableByteBody
                ? CompletableFuture.completedFuture(null)
                : request.byteBody()
                        .split(SplitBackpressureMode.FASTEST)
                        .buffer()
                        .thenAccept(it -> it.close());
    }

    private CompletionStage<MutableHttpResponse<?>> forwardAdmitted(NettyHttpRequest<?> request, Target target) {
        Timer.Sample started = Timer.start(meters);
        String service = target.service();
        if (!breakers.tryAcquire(service)) {
            started.stop(timer(service, Outcome.UNAVAILABLE));
            return CompletableFuture.failedFuture(GatewayProblems.noInstance(service));
        }
        if (Tunnel.of(request).filter(Tunnel::isUpload).isPresent()) {
            // A stalled upload must not occupy the one probe of a half-open breaker.
            breakers.release(service);
        }
        var forwarding = new Forwarding(request, target, this);
        return forwarding.start().whenComplete((response, thrown) -> {
            breakers.ended(service, forwarding.outcome());
            started.stop(timer(service, forwarding.outcome()));
            if (forwarding.tries() > 1) {
                Counter.builder("warren.gateway.retries")
                        .description("Retries of forwarded requests, on the same or another instance")
                        .tag("service", service)
                        .register(meters)
                        .increment(forwarding.tries() - 1);
            }
        });
    }

    private Timer timer(String service, Outcome outcome) {
        return Timer.builder("warren.gateway.requests")
                .description("Time until the response starts, for requests forwarded to another service")
                .tag("service", service)
                .tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
                .register(meters);
    }
}
