package dev.warren.system.simulation;

import dev.warren.events.OrderId;
import dev.warren.events.UserId;
import dev.warren.messaging.States;
import dev.warren.messaging.States.Change;
import dev.warren.notifications.NotificationService;
import dev.warren.orders.OrderService;
import dev.warren.payments.PaymentService;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.PaymentInput.DeadlinePassed;
import dev.warren.simulation.internal.MemoryDatabase;
import dev.warren.simulation.internal.Waiting;
import dev.warren.simulation.internal.World;
import dev.warren.users.UserService;
import dev.warren.users.domain.Account;
import dev.warren.users.domain.Reservation;
import dev.warren.users.domain.User;
import dev.warren.users.domain.UserInput;
import java.sql.Connection;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The four databases of a world and what is in them. */
final class Tables {

    final AccountTable accounts;
    final OrderTable orders;
    final PaymentTable payments;
    final RecipientTable recipients;

    Tables(World world) {
        accounts = new AccountTable(world.database(UserService.DESCRIPTION.participant()));
        orders = new OrderTable(world.database(OrderService.DESCRIPTION.participant()));
        payments = new PaymentTable(world.database(PaymentService.DESCRIPTION.participant()));
        recipients = new RecipientTable(world.database(NotificationService.DESCRIPTION.participant()));
    }

    /** Accounts and reservations in memory. */
    static final class AccountTable implements States<UserId, Account, UserInput> {

        private final MemoryDatabase database;
        final Map<UserId, User> users = new LinkedHashMap<>();
        final Map<OrderId, Reservation> reservations = new TreeMap<>();

        AccountTable(MemoryDatabase database) {
            this.database = database;
        }

        @Override
        public Map<UserId, Account> load(Connection transaction, Collection<UserInput> inputs) {
            var orders = new HashMap<UserId, Map<OrderId, Reservation>>();
            for (var input : inputs) {
                var theirs = orders.computeIfAbsent(input.userId(), user -> new HashMap<>());
                if (input instanceof UserInput.OrderInput order && reservations.containsKey(order.orderId())) {
                    theirs.put(order.orderId(), reservations.get(order.orderId()));
                }
            }
            var accounts = new HashMap<UserId, Account>();
            orders.forEach((user, theirs) -> {
                if (users.containsKey(user) || !theirs.isEmpty()) {
                    accounts.put(user, new Account(user, users.get(user), theirs));
                }
            });
            return accounts;
        }

        @Override
        public void save(Connection transaction, Collection<Change<Account>> changes) {
            for (var change : changes) {
                Account after = change.after();
                database.change(() -> {
                    if (after.user() != null) {
                        users.put(after.userId(), after.user());
                    }
                    reservations.putAll(after.reservations());
                });
            }
        }
    }

    static final class PaymentTable implements States<OrderId, Payment, PaymentInput> {

        private final MemoryDatabase database;
        final Map<OrderId, Payment> rows = new LinkedHashMap<>();

        private final Waiting<Payment, PaymentInput> waiting =
                new Waiting<>(rows, Payment::deadline, payment -> new DeadlinePassed(payment.orderId()));

        PaymentTable(MemoryDatabase database) {
            this.database = database;
            database.deadlines = waiting::deadlines;
        }

        @Override
        public Map<OrderId, Payment> load(Connection transaction, Collection<PaymentInput> inputs) {
            var loaded = new HashMap<OrderId, Payment>();
            for (var input : inputs) {
                Payment payment = rows.get(input.orderId());
                if (payment != null) {
                    loaded.put(input.orderId(), payment);
                }
            }
            return loaded;
        }

        @Override
        public void save(Connection transaction, Collection<Change<Payment>> changes) {
            changes.forEach(
                    change -> database.change(() -> rows.put(change.after().orderId(), change.after())));
        }

        @Override
        public List<PaymentInput> due(Connection connection, Instant now, int limit) {
            return waiting.due(now, limit);
        }
    }
}
