package dev.warren.notifications;

import dev.warren.notifications.users.Notifier;
import io.micronaut.context.event.ApplicationEventListener;
import io.micronaut.context.event.ShutdownEvent;
import jakarta.inject.Singleton;

/**
 * Stops the channel's queue before the runtime stops. The runtime waits only briefly for results, and a notification whose
 * result it misses is sent again. A {@code @PreDestroy} method could run too late, because Micronaut destroys beans in an
 * arbitrary order once their types form a cycle.
 */
@Singleton
final class ChannelShutdown implements ApplicationEventListener<ShutdownEvent> {

    @Override
    public void onApplicationEvent(ShutdownEvent event) {
        // After a failed startup there may be no channel, and none must be created.
        for (var notifier : event.getSource().getActiveBeanRegistrations(Notifier.class)) {
            notifier.getBean().stop();
        }
    }
}
