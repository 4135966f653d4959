package dev.warren.system.simulation;

import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.notifications.domain.Notice;
import dev.warren.notifications.domain.Notification;
import dev.warren.notifications.domain.NotificationInput;
import dev.warren.notifications.domain.Notify;
import dev.warren.notifications.domain.Recipient;
import dev.warren.notifications.domain.Topic;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.ProviderCall;
import dev.warren.simulation.internal.Fault;
import dev.warren.users.domain.Account;
import dev.warren.users.domain.Reservation;
import dev.warren.users.domain.UserInput;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Which cells of the four tables were decided, and which faults and situations happened. For one thread; add it up afterwards. */
final class Coverage {

    private final long[] faults = new long[Fault.values().length];
    final Map<Situation, Long> situations = new EnumMap<>(Situation.class);
    private final CellTable saga = new CellTable("saga", Order.class, OrderInput.class);
    private final CellTable payments = new CellTable("payment", Payment.class, PaymentInput.class);
    private final CellTable credit = new CellTable("credit", Reservation.class, UserInput.OrderInput.class);
    private final CellTable notifications = new CellTable("notification", Notification.class, NotificationInput.class);

    void hit(Map<Situation, Long> counts) {
        counts.forEach((situation, orders) -> situations.merge(situation, orders, Long::sum));
    }

    void hit(Fault fault) {
        faults[fault.ordinal()]++;
    }

    Decider<OrderId, Order, OrderInput, Void> ofSaga(Decider<OrderId, Order, OrderInput, Void> decider) {
        return new Noted<>(decider, (state, input, now, decision) -> saga.hit(state, input));
    }

    Decider<OrderId, Payment, PaymentInput, ProviderCall> ofPayments(
            Decider<OrderId, Payment, PaymentInput, ProviderCall> decider) {
        return new Noted<>(decider, (state, input, now, decision) -> payments.hit(state, input));
    }

    Decider<UserId, Account, UserInput, Void> ofCredit(Decider<UserId, Account, UserInput, Void> decider) {
        return new Noted<>(decider, (account, input, now, decision) -> {
            if (input instanceof UserInput.OrderInput order) {
                credit.hit(account == null ? null : account.reservations().get(order.orderId()), input);
            }
        });
    }

    Decider<UserId, Recipient, NotificationInput, Notify> ofNotifications(
            Decider<UserId, Recipient, NotificationInput, Notify> decider) {
        return new Noted<>(decider, (recipient, input, now, decision) -> {
            Map<?, Notification> theirs = recipient == null ? Map.of() : recipient.notifications();
            switch (input) {
                case NotificationInput.UserNews news -> theirs.values().forEach(it -> notifications.hit(it, input));
                case NotificationInput.OrderConfirmed it ->
                    notifications.hit(theirs.get(Notice.id(it.orderId(), Topic.ORDER_CONFIRMED)), input);
                case NotificationInput.OrderCancelled it ->
                    it.touches().forEach(id -> notifications.hit(theirs.get(id), input));
                case NotificationInput.AboutMail it ->
                    notifications.hit(theirs.get(Notice.id(it.orderId(), it.topic())), input);
            }
        });
    }

    private List<CellTable> tables() {
        return List.of(saga, credit, payments, notifications);
    }

    synchronized void add(Coverage other) {
        hit(other.situations);
        for (int i = 0; i < faults.length; i++) {
            faults[i] += other.faults[i];
        }
        for (int i = 0; i < tables().size(); i++) {
            tables().get(i).add(other.tables().get(i));
        }
    }

    /** One line for each table, the faults and the situations: how much was reached, and what was not. */
    List<String> lines() {
        var lines = new ArrayList<String>();
        tables().forEach(table -> lines.add(table.line()));
        var never = new ArrayList<Fault>();
        long all = 0;
        for (Fault fault : Fault.values()) {
            all += faults[fault.ordinal()];
            if (faults[fault.ordinal()] == 0) {
                never.add(fault);
            }
        }
        lines.add("faults: %s of %s kinds, %s in total%s"
                .formatted(
                        faults.length - never.size(),
                        faults.length,
                        all,
                        never.isEmpty() ? "" : "; not injected: " + never));
        lines.add(Situation.line(situations));
        return lines;
    }

    /** Which cells of a decision table, state by input, were decided. */
    private static final class CellTable {

        private record Cell(@Nullable Class<?> state, Class<?> input) {
            @Override
            public String toString() {
                return (state == null ? "none" : state.getSimpleName()) + " × " + input.getSimpleName();
            }
        }

        private final String name;
        private final List<Class<?>> states = new ArrayList<>();
        private final List<Class<?>> inputs;
        private final Set<Cell> hits = new HashSet<>();

        CellTable(String name, Class<?> state, Class<?> input) {
            this.name = name;
            states.add(null);
            states.addAll(records(state));
            this.inputs = records(input);
        }

        private static List<Class<?>> records(Class<?> type) {
            if (type.isRecord()) {
                return List.of(type);
            }
            var found = new ArrayList<Class<?>>();
            for (Class<?> permitted : type.getPermittedSubclasses()) {
                records(permitted).stream().filter(it -> !found.contains(it)).forEach(found::add);
            }
            return found;
        }

        void hit(@Nullable Object state, Object input) {
            hits.add(new Cell(state == null ? null : state.getClass(), input.getClass()));
        }

        void add(CellTable other) {
            hits.addAll(other.hits);
        }

        String line() {
            var never = new ArrayList<Cell>();
            for (Class<?> state : states) {
                for (Class<?> input : inputs) {
                    if (!hits.contains(new Cell(state, input))) {
                        never.add(new Cell(state, input));
                    }
                }
            }
            int all = states.size() * inputs.size();
            return "%s decisions: %s of %s combinations of state and input covered%s"
                    .formatted(name, all - never.size(), all, never.isEmpty() ? "" : "; not covered: " + never);
        }
    }

    /** A decider that is watched. */
    record Noted<K extends Comparable<K>, S, I, F>(Decider<K, S, I, F> decider, Watcher<S, I, F> watcher)
            implements Decider<K, S, I, F> {

        /** Receives every decision, whether or not it is stored. */
        interface Watcher<S, I, F> {
            void decided(@Nullable S state, I input, Instant now, Decision<S, F> decision);
        }

        @Override
        public I toInput(Object event, long sequence) {
            return decider.toInput(event, sequence);
        }

        @Override
        public K key(I input) {
            return decider.key(input);
        }

        @Override
        public Decision<S, F> decide(@Nullable S state, I input, Instant now) {
            var decision = decider.decide(state, input, now);
            watcher.decided(state, input, now, decision);
            return decision;
        }
    }
}
