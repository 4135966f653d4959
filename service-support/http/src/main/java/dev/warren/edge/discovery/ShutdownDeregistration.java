package dev.warren.edge.discovery;

import dev.warren.Warren;
import io.micronaut.context.BeanContext;
import io.micronaut.context.annotation.Replaces;
import io.micronaut.context.annotation.Requires;
import io.micronaut.context.event.ApplicationEventListener;
import io.micronaut.context.event.ShutdownEvent;
import io.micronaut.core.order.Ordered;
import io.micronaut.runtime.graceful.GracefulShutdownConfiguration;
import io.micronaut.runtime.graceful.GracefulShutdownListener;
import io.micronaut.runtime.graceful.GracefulShutdownManager;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leaves the registry before the server closes its connections. Micronaut's own listener closes them first, so a
 * gateway that had just sent a request could not tell whether it was handled.
 */
@Singleton
@Replaces(GracefulShutdownListener.class)
@Requires(property = GracefulShutdownConfiguration.ENABLED, value = "true")
final class ShutdownDeregistration implements ApplicationEventListener<ShutdownEvent>, Ordered {

    private static final Logger log = LoggerFactory.getLogger(ShutdownDeregistration.class);

    private static final Duration QUIET_PERIOD = Duration.ofMillis(1500);

    /** At most a quarter of the grace period is spent before the server begins to close. */
    private static final int DRAIN_DIVISOR = 4;

    private final BeanContext beans;
    private final ForwardedRequests forwarded;
    private final GracefulShutdownManager parts;
    private final GracefulShutdownConfiguration settings;

    ShutdownDeregistration(
            BeanContext beans,
            ForwardedRequests forwarded,
            GracefulShutdownManager parts,
            GracefulShutdownConfiguration settings) {
        this.beans = beans;
        this.forwarded = forwarded;
        this.parts = parts;
        this.settings = settings;
    }

    @Override
    public void onApplicationEvent(ShutdownEvent event) {
        try {
            leave();
            long deadline = System.nanoTime() + settings.getGracePeriod().toNanos();
            forwarded.drain(QUIET_PERIOD, settings.getGracePeriod().dividedBy(DRAIN_DIVISOR));
            parts.shutdownGracefully().toCompletableFuture().get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException e) {
            log.warn("Graceful shutdown took longer than {}; work in progress is aborted", settings.getGracePeriod());
        } catch (ExecutionException e) {
            log.warn("Graceful shutdown failed; work in progress is aborted", e.getCause());
        }
    }

    /** Only who has announced itself: a context that ends must not begin to connect. */
    private void leave() throws InterruptedException {
        for (var warren : beans.getActiveBeanRegistrations(Warren.class)) {
            warren.getBean().registry().leave();
        }
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
