package dev.warren.notifications;

import dev.warren.messaging.Messaging;
import dev.warren.notifications.domain.NotificationChannel;
import io.micronaut.context.annotation.Context;
import jakarta.annotation.PreDestroy;

/**
 * Stops the channel's queue before the runtime stops. The runtime waits only briefly for results, and a notification whose
 * result it misses is sent again.
 *
 * @param messaging unused, but this dependency makes Micronaut destroy this bean first
 */
@Context
record ChannelShutdown(NotificationChannel channel, Messaging messaging) {

    @PreDestroy
    void begin() {
        channel.stopQueue();
    }
}
