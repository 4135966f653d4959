package dev.warren.notifications;

import com.fasterxml.jackson.databind.Module;
import dev.warren.Saga;
import dev.warren.Warren;
import dev.warren.edge.beans.ServiceDescription;
import dev.warren.edge.beans.ServiceHost;
import dev.warren.events.ContractModule;
import dev.warren.events.NotificationEvent;
import dev.warren.events.OrderEvent.FreeOrderCancelled;
import dev.warren.events.OrderEvent.FreeOrderConfirmed;
import dev.warren.events.OrderEvent.OrderCancelled;
import dev.warren.events.OrderEvent.OrderConfirmed;
import dev.warren.events.OrderEvent.OrderShipped;
import dev.warren.events.OrderEvent.ShipmentCorrected;
import dev.warren.events.PaymentStep.PaymentSettling;
import dev.warren.events.PaymentStep.RefundCancelled;
import dev.warren.events.PaymentStep.RefundFailed;
import dev.warren.events.PaymentStep.RefundSucceeded;
import dev.warren.events.UserEvent.UserErased;
import dev.warren.events.UserEvent.UserRegistered;
import dev.warren.events.UserEvent.UserUpdated;
import dev.warren.messaging.Commands;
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

/** Emails customers about their orders. {@link NotificationDecider} decides on the consumed events. */
@Factory
public final class NotificationService {

    public static final ServiceDescription DESCRIPTION = new ServiceDescription(() -> Warren.service(
                    "notification-service")
            .publishes(NotificationEvent.class)
            .consumes(UserRegistered.class, UserUpdated.class, UserErased.class)
            .consumes(OrderConfirmed.class, OrderCancelled.class, FreeOrderConfirmed.class, FreeOrderCancelled.class)
            .consumes(OrderShipped.class, ShipmentCorrected.class)
            .consumes(PaymentSettling.class, RefundSucceeded.class, RefundFailed.class, RefundCancelled.class)
            .erasesSubjectOn(UserErased.class, UserRegistered.class, UserUpdated.class));

    public static void main(String[] arguments) {
        Micronaut.run(NotificationService.class, arguments);
    }

    @Context
    Saga<NotificationInput, Recipient> saga(
            ServiceHost host,
            RecipientStates states,
            Notifier notifier,
            UserDirectory users,
            NotificationSettings settings)
            throws InterruptedException {
        var saga = host.configure(DESCRIPTION)
                .start(new NotificationDecider(settings.channel(), settings.addressDeadline()), states, notifier);
        users.use(saga.warren().requests());
        return saga;
    }

    @Context
    Commands<NotificationInput, Recipient> commands(Saga<NotificationInput, Recipient> saga) {
        return saga.commands();
    }

    /** Serializes money in HTTP bodies in the same format as in events. */
    @Singleton
    Module contractModule() {
        return ContractModule.forHttp();
    }
}
