package dev.warren.system.simulation;

import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Effects;
import dev.warren.messaging.States;
import dev.warren.notifications.NotificationService;
import dev.warren.orders.OrderService;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.payments.PaymentService;
import dev.warren.payments.ProviderCalls;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.ProviderCall;
import dev.warren.simulation.internal.Chance;
import dev.warren.simulation.internal.Fault;
import dev.warren.simulation.internal.Process;
import dev.warren.simulation.internal.Process.Kind;
import dev.warren.system.topology.ApprovalAnswers;
import dev.warren.users.UserService;
import dev.warren.users.domain.Account;
import dev.warren.users.domain.UserInput;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The processes of a world. */
final class Services {

    /** Faults pick from the consumed types, so types that a world never publishes would waste them. */
    private static final Participant ORDERS_WITHOUT_APPROVERS = new Participant(
            OrderService.DESCRIPTION.participant().name(),
            OrderService.DESCRIPTION.participant().noun(),
            OrderService.DESCRIPTION.participant().consumes().stream()
                    .filter(type -> !ApprovalAnswers.TYPES.contains(type))
                    .collect(Collectors.toSet()));

    private final Shop world;

    final List<Process<UserId, Account, UserInput, Void>> users;
    final List<Process<OrderId, Order, OrderInput, Void>> orders;
    final List<Process<OrderId, Payment, PaymentInput, ProviderCall>> payments;

    Services(Shop world, Coverage coverage) {
        this.world = world;
        Parts parts = world.parts;
        Tables tables = world.tables;
        var setting = world.setting;
        users = start(
                UserService.DESCRIPTION.participant(),
                coverage.ofCredit(parts.credit()),
                tables.accounts,
                Optional.<Effects<UserInput, Void>>empty());
        orders = start(
                world.approvers.isPresent() ? OrderService.DESCRIPTION.participant() : ORDERS_WITHOUT_APPROVERS,
                coverage.ofSaga(world.approvers
                        .map(it -> parts.ordersWithApprovers(setting.deadlines(), it.setting))
                        .orElseGet(() -> parts.orders(setting.deadlines()))),
                tables.orders,
                Optional.<Effects<OrderInput, Void>>empty());
        payments = start(
                PaymentService.DESCRIPTION.participant(),
                coverage.ofPayments(parts.payments()),
                tables.payments,
                Optional.of(parts.calls(new ProviderCalls(world.provider.client(), world.clock))));
        start(
                NotificationService.DESCRIPTION.participant(),
                coverage.ofNotifications(world.mail.noting(parts.notifications(setting.addressDeadline()))),
                tables.recipients,
                Optional.of(parts.mail(world.mail)));
    }

    /** The last that takes commands, or null. */
    static <P extends Process<?, ?, ?, ?>> @Nullable P free(List<P> edges) {
        for (P edge : edges.reversed()) {
            if (edge.isFree()) {
                return edge;
            }
        }
        return null;
    }

    private <K extends Comparable<K>, S, I, F> List<Process<K, S, I, F>> start(
            Participant participant,
            Decider<K, S, I, F> decider,
            States<K, S, I> states,
            Optional<Effects<I, F>> effects) {

        var database = world.database(participant);
        var kind = new Kind<>(
                participant,
                world.contracts,
                new Failing<>(decider, world.chance),
                states,
                effects,
                database,
                world.parts.tables(database, world.broker),
                world.parts);
        var processes = new ArrayList<Process<K, S, I, F>>();
        for (int i = 0; i < world.setting.instances(); i++) {
            processes.add(world.start(kind));
        }

        return processes;
    }

    /**
     * A decider that now and then throws over an event, as over a defect that passes with the next deployment. No event fails so often
     * that it would be parked: it is retried and handled.
     */
    private static final class Failing<K extends Comparable<K>, S, I, F> implements Decider<K, S, I, F> {

        /** One more would park it. */
        private static final int MOST_FAILURES = 9;

        private final Decider<K, S, I, F> decider;
        private final Chance chance;

        /** Inputs that came as events, and how often each has failed. */
        private final Map<I, Integer> heard = new HashMap<>();

        Failing(Decider<K, S, I, F> decider, Chance chance) {
            this.decider = decider;
            this.chance = chance;
        }

        /** Only its message matters. */
        private static final class Defect extends RuntimeException {
            Defect() {
                super("a defect that passes", null, false, false);
            }
        }

        @Override
        public I toInput(Object event, long sequence) {
            I input = decider.toInput(event, sequence);
            heard.putIfAbsent(input, 0);
            return input;
        }

        @Override
        public K key(I input) {
            return decider.key(input);
        }

        @Override
        public Decision<S, F> decide(@Nullable S state, I input, Instant now) {
            Integer failures = heard.get(input);
            if (failures != null && failures < MOST_FAILURES && chance.happens(Fault.DECISION_FAILS)) {
                heard.put(input, failures + 1);
                throw new Defect();
            }
            return decider.decide(state, input, now);
        }
    }
}
