package dev.warren.notifications;

import com.fasterxml.jackson.databind.Module;
import dev.warren.Warren;
import dev.warren.events.ContractModule;
import dev.warren.events.EventContract;
import dev.warren.messaging.Commands;
import dev.warren.messaging.Messaging;
import dev.warren.notifications.domain.NotificationChannel;
import dev.warren.notifications.domain.NotificationDecider;
import dev.warren.notifications.domain.NotificationInput;
import dev.warren.notifications.domain.NotificationSettings;
import dev.warren.notifications.domain.Recipient;
import dev.warren.notifications.storage.RecipientStates;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Factory;
import jakarta.inject.Singleton;

/** Puts the service on the runtime. */
@Factory
final class NotificationMessaging {

    @Context
    Commands<NotificationInput, Recipient> commands(
            Messaging messaging, RecipientStates states, NotificationChannel channel, NotificationSettings settings) {
        return Warren.service(NotificationService.PARTICIPANT, EventContract.PERSONAL, messaging)
                .start(new NotificationDecider(settings.channel(), settings.addressDeadline()), states, channel)
                .commands();
    }

    /** Bodies over HTTP speak of money as events do. */
    @Singleton
    Module contractModule() {
        return ContractModule.forHttp();
    }
}
