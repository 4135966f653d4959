package dev.warren.system.simulation;

import dev.warren.events.Channel;
import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Effects;
import dev.warren.notifications.domain.NotificationDecider;
import dev.warren.notifications.domain.NotificationInput;
import dev.warren.notifications.domain.Notify;
import dev.warren.notifications.domain.Recipient;
import dev.warren.notifications.domain.SendMail;
import dev.warren.orders.saga.Approvals;
import dev.warren.orders.saga.Deadlines;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderSaga;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentDecider;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.ProviderCall;
import dev.warren.simulation.internal.Chance;
import dev.warren.simulation.internal.Wiring;
import dev.warren.system.simulation.Life.Setting;
import dev.warren.users.domain.Account;
import dev.warren.users.domain.CreditDecider;
import dev.warren.users.domain.UserInput;
import java.time.Clock;
import java.time.Duration;

/** The production code that a simulation runs. A mutation test replaces one part with a broken one. */
class Parts extends Wiring {

    Decider<OrderId, Order, OrderInput, Void> orders(Deadlines deadlines) {
        return new OrderSaga(deadlines);
    }

    Decider<OrderId, Order, OrderInput, Void> ordersWithApprovers(Deadlines deadlines, Approvals approvals) {
        return new OrderSaga(deadlines, approvals);
    }

    Decider<UserId, Account, UserInput, Void> credit() {
        return new CreditDecider();
    }

    Decider<OrderId, Payment, PaymentInput, ProviderCall> payments() {
        return new PaymentDecider(Setting.PROVIDER);
    }

    Decider<UserId, Recipient, NotificationInput, Notify> notifications(Duration addressDeadline) {
        return new NotificationDecider(Channel.EMAIL, addressDeadline);
    }

    Acquirer acquirer(Chance chance, Clock clock) {
        return new SimulatedProvider(chance, clock);
    }

    Effects<PaymentInput, ProviderCall> calls(Effects<PaymentInput, ProviderCall> calls) {
        return calls;
    }

    Effects<NotificationInput, Notify> mail(Effects<NotificationInput, Notify> mail) {
        return mail;
    }

    String messageId(SendMail mail) {
        return mail.messageId();
    }
}
