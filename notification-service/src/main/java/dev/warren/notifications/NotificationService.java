package dev.warren.notifications;

import com.fasterxml.jackson.databind.Module;
import dev.warren.Warren;
import dev.warren.events.ContractModule;
import dev.warren.events.EventContract;
import dev.warren.events.NotificationEvent;
import dev.warren.messaging.Commands;
import dev.warren.messaging.Messaging;
import dev.warren.messaging.Participant;
import dev.warren.messaging.requests.Formats;
import dev.warren.notifications.domain.NotificationDecider;
import dev.warren.notifications.domain.NotificationInput;
import dev.warren.notifications.domain.NotificationSettings;
import dev.warren.notifications.domain.Recipient;
import dev.warren.notifications.storage.RecipientStates;
import dev.warren.notifications.users.Notifier;
import dev.warren.notifications.users.UserDirectory;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Factory;
import io.micronaut.runtime.Micronaut;
import jakarta.inject.Singleton;
import java.util.Set;

/**
 * Emails customers about their orders. {@link NotificationDecider} decides on the consumed events that are listed
 * below, and publishes the events of {@link NotificationEvent}.
 */
@Factory
public final class NotificationService {

    public static final Participant PARTICIPANT = new Participant(
            "notification-service",
            "notification",
            Set.of(
                    "user.registered.v1",
                    "user.updated.v1",
                    "user.erased.v1",
                    "order.confirmed.v1",
                    "order.cancelled.v1",
                    "order.free-confirmed.v1",
                    "order.free-cancelled.v1",
                    "payment.settling.v1",
                    "payment.refund-succeeded.v1",
                    "payment.refund-failed.v1",
                    "payment.refund-cancelled.v1"));

    public static void main(String[] arguments) {
        Micronaut.run(NotificationService.class, arguments);
    }

    @Context
    Commands<NotificationInput, Recipient> commands(
            Messaging messaging,
            RecipientStates states,
            Notifier notifier,
            UserDirectory users,
            NotificationSettings settings) {
        var saga = Warren.service(PARTICIPANT, EventContract.PERSONAL, messaging)
                .requestFormats(new Formats(ContractModule.forEvents()))
                .start(new NotificationDecider(settings.channel(), settings.addressDeadline()), states, notifier);
        users.use(saga.warren().requests());
        return saga.commands();
    }

    /** Serializes money in HTTP bodies in the same format as in events. */
    @Singleton
    Module contractModule() {
        return ContractModule.forHttp();
    }
}
