package dev.warren.micronaut;

import io.micronaut.context.event.ApplicationEventListener;
import io.micronaut.context.event.ShutdownEvent;
import io.micronaut.core.order.Ordered;
import jakarta.inject.Singleton;

/** Stops Warren before any bean is destroyed, because running listeners still use theirs. */
@Singleton
final class WarrenShutdown implements ApplicationEventListener<ShutdownEvent>, Ordered {

    /** The application's shutdown listeners may publish. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public void onApplicationEvent(ShutdownEvent event) {
        event.getSource()
                .getActiveBeanRegistrations(RabbitListeners.class)
                .forEach(it -> it.getBean().stop());
        // After a failed startup there may be no backend, and no data source to create one with.
        event.getSource()
                .getActiveBeanRegistrations(OutboxBackend.class)
                .forEach(it -> it.getBean().stop());
    }
}
