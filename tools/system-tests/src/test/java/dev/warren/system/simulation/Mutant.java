package dev.warren.system.simulation;

import dev.warren.events.CreditRefusal;
import dev.warren.events.OrderEvent;
import dev.warren.events.OrderId;
import dev.warren.events.PaymentEvent;
import dev.warren.events.PaymentRefusal;
import dev.warren.events.UserId;
import dev.warren.internal.consume.Inbox;
import dev.warren.internal.decider.Database;
import dev.warren.internal.events.Message;
import dev.warren.internal.publish.Outbox;
import dev.warren.internal.publish.Outbox.Backlog;
import dev.warren.internal.publish.PendingConfirms;
import dev.warren.internal.support.Participant;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Decision.Decided;
import dev.warren.messaging.Effects;
import dev.warren.messaging.PublishedEvent;
import dev.warren.messaging.database.Sql;
import dev.warren.notifications.domain.NotificationInput;
import dev.warren.notifications.domain.Notify;
import dev.warren.notifications.domain.Recipient;
import dev.warren.notifications.domain.SendMail;
import dev.warren.orders.saga.Approvals;
import dev.warren.orders.saga.Deadlines;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderSaga;
import dev.warren.orders.saga.Submission;
import dev.warren.payments.domain.Answer;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.ProviderCall;
import dev.warren.payments.provider.CaptureAnswer;
import dev.warren.payments.provider.Charge;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Returns;
import dev.warren.simulation.internal.Chance;
import dev.warren.simulation.internal.MemoryDatabase;
import dev.warren.simulation.internal.SimulatedBroker;
import dev.warren.simulation.internal.SimulatedRelay;
import dev.warren.system.check.Tampered;
import dev.warren.users.domain.Account;
import dev.warren.users.domain.Credit;
import dev.warren.users.domain.Reservation;
import dev.warren.users.domain.User;
import dev.warren.users.domain.UserInput;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.joda.money.Money;

/** Mistakes that somebody might make one day, each in one part of an otherwise unchanged system. */
enum Mutant {
    ACKNOWLEDGES_BEFORE_THE_COMMIT(new Parts() {
        @Override
        public void received(SimulatedBroker.Consumer consumer) {
            consumer.acknowledgeAll();
        }
    }),
    KEEPS_NO_INBOX(inbox(kept -> new Inbox() {
        @Override
        public Sql.Deferred<Set<UUID>> deferInsert(Connection transaction, Collection<UUID> ids, Instant now) {
            return () -> new LinkedHashSet<>(ids);
        }

        @Override
        public void remove(Connection transaction, Collection<UUID> ids) {}
    })),
    DELETES_BEFORE_THE_CONFIRM(new Parts() {
        @Override
        public SimulatedRelay relay(Chance chance, SimulatedBroker broker) {
            return new SimulatedRelay(chance, broker) {
                @Override
                protected void left(Message message) {
                    landed(message, true);
                }
            };
        }
    }),
    IGNORES_WHAT_COMES_BACK(new Parts() {
        @Override
        public SimulatedRelay relay(Chance chance, SimulatedBroker broker) {
            return new SimulatedRelay(chance, broker) {
                @Override
                protected void returned(PendingConfirms current, Message message) {}
            };
        }
    }),
    TAKES_A_REFUSED_MESSAGE_FOR_SENT(new Parts() {
        @Override
        public SimulatedRelay relay(Chance chance, SimulatedBroker broker) {
            return new SimulatedRelay(chance, broker) {
                @Override
                protected void landed(Message message, boolean sent) {
                    super.landed(message, true);
                }
            };
        }
    }),
    LOSES_CONFIRMS(new Parts() {
        @Override
        public SimulatedRelay relay(Chance chance, SimulatedBroker broker) {
            return new SimulatedRelay(chance, broker) {
                @Override
                public List<UUID> takeConfirmed() {
                    return super.takeConfirmed().stream().limit(1).toList();
                }
            };
        }
    }),
    NEVER_SWEEPS_THE_OUTBOX(outbox(kept -> new ForwardingOutbox(kept) {
        @Override
        public List<Message> claim(Connection transaction, Instant now, java.time.Duration age, int limit, long large) {
            return List.of();
        }
    })),
    DROPS_DEAD_LETTERS(outbox(kept -> new ForwardingOutbox(kept) {
        @Override
        public void insert(Connection transaction, List<Message> messages, Instant now) throws java.sql.SQLException {
            super.insert(
                    transaction,
                    messages.stream()
                            .filter(message -> !message.routingKey().endsWith(".dead"))
                            .toList(),
                    now);
        }
    })),
    PUBLISHES_BEFORE_THE_COMMIT(new Parts() {
        @Override
        public Database tables(MemoryDatabase database, SimulatedBroker broker) {
            Database tables = super.tables(database, broker);
            return with(tables, new ForwardingOutbox(tables.outbox()) {
                @Override
                public void insert(Connection transaction, List<Message> messages, Instant now)
                        throws java.sql.SQLException {
                    messages.forEach(broker::publish);
                    super.insert(transaction, messages, now);
                }
            });
        }
    }),
    FORGETS_TO_BIND_AGAIN(new Parts() {
        @Override
        public void bind(SimulatedBroker broker, Participant participant) {}
    }),
    GIVES_UP_EARLY(new Parts() {
        @Override
        Decider<OrderId, Order, OrderInput, Void> orders(Deadlines deadlines) {
            return new OrderSaga(new Deadlines(
                    deadlines.creditDeadline().dividedBy(2),
                    deadlines.paymentDeadline().dividedBy(2)));
        }
    }),
    NEVER_GIVES_UP(orders((decider, state, input, now) ->
            input instanceof OrderInput.DeadlinePassed ? Decision.ignore() : decider.decide(state, input, now))),
    CANCELS_IN_SILENCE(orders((decider, state, input, now) ->
            decider.decide(state, input, now) instanceof Decided<Order, Void> decided
                            && decided.state() instanceof Order.Cancelled
                    ? Decision.become(decided.state())
                    : decider.decide(state, input, now))),
    CONFIRMS_WHAT_IS_CANCELLED(orders((decider, state, input, now) ->
            state instanceof Order.Cancelled it && input instanceof OrderInput.PaymentCaptured
                    ? Decision.become(new Order.Confirmed(it.purchase(), it.progress()))
                    : decider.decide(state, input, now))),
    PAYS_AFTER_THE_FIRST_GRANT(awaitingApproval((order, input) ->
            input instanceof OrderInput.ApprovalGranted grant && order.pending().contains(grant.approver())
                    ? List.of(grant.approver())
                    : order.pending())),

    COUNTS_GRANTS_INSTEAD_OF_APPROVERS(awaitingApproval((order, input) ->
            input instanceof OrderInput.ApprovalGranted grant && order.pending().size() == 1
                    ? List.of(grant.approver())
                    : order.pending())),

    GIVES_APPROVERS_TOO_LITTLE_TIME(new Parts() {
        @Override
        Decider<OrderId, Order, OrderInput, Void> ordersWithApprovers(Deadlines deadlines, Approvals approvals) {
            return new OrderSaga(
                    deadlines,
                    new Approvals(
                            approvals.approvals(), approvals.approvalDeadline().dividedBy(2)));
        }
    }),

    BLAMES_THE_CUSTOMER_FOR_A_CANCELLATION_BY_STAFF(orders((decider, state, input, now) -> decider.decide(
            state,
            input instanceof OrderInput.CancelOrder && state instanceof Order.Open
                    ? new OrderInput.CancelOwnOrder(input.orderId(), Duration.ZERO)
                    : input,
            now))),
    DOUBLES_THE_CANCELLATION_WINDOW(orders((decider, state, input, now) -> decider.decide(
            state,
            input instanceof OrderInput.CancelOwnOrder it
                    ? new OrderInput.CancelOwnOrder(it.orderId(), it.window().multipliedBy(2))
                    : input,
            now))),
    REPORTS_AN_ABANDONED_PAYMENT_AS_DECLINED(new SimulatedStripe.WithStripe() {
        @Override
        Decider<OrderId, Order, OrderInput, Void> orders(Deadlines deadlines) {
            return changed(
                    super.orders(deadlines),
                    (decider, state, input, now) -> decider.decide(
                            state,
                            input instanceof OrderInput.PaymentDeclined it
                                    ? Tampered.with(it, "isAbandoned", false)
                                    : input,
                            now));
        }
    }),
    NEVER_SETTLES_AFTER_A_LOST_DISPUTE(new SimulatedStripe.WithStripe() {
        @Override
        Decider<OrderId, Order, OrderInput, Void> orders(Deadlines deadlines) {
            return changed(
                    super.orders(deadlines),
                    (decider, state, input, now) -> input instanceof OrderInput.PaymentChargedBack
                            ? Decision.ignore()
                            : decider.decide(state, input, now));
        }
    }),
    CALLS_A_CHARGEBACK_A_REFUND(paymentsAtStripe((decider, state, input, now) ->
            decider.decide(state, input, now) instanceof Decided<Payment, ProviderCall> decided
                    ? Decided.of(
                            decided.state(),
                            decided.published().stream().map(Mutant::asRefund).toList(),
                            decided.effects())
                    : decider.decide(state, input, now))),
    WITHHOLDS_WHAT_STAFF_HAVE_REFUNDED_AGAIN(paymentsAtStripe((decider, state, input, now) ->
            decider.decide(state, input, now) instanceof Decided<Payment, ProviderCall> decided
                            && decided.state() instanceof Payment.Captured it
                            && it.returns().refunds(Refund.RefundStatus.CANCELLED).stream()
                                    .anyMatch(refund ->
                                            refund.key().equals(it.bill().refundKey()))
                    ? Decided.of(withoutAskedRefunds(it), decided.published(), List.of())
                    : decider.decide(state, input, now))),
    FORGETS_THE_KEY_OF_A_RETURN(orders((decider, state, input, now) -> decider.decide(
            state,
            state != null && input instanceof OrderInput.ReturnItems it
                    ? Tampered.with(
                            it,
                            "submission",
                            Submission.of(
                                    "at-" + state.progress().sequence(),
                                    state.progress().sequence()))
                    : input,
            now))),
    FORGETS_EARLIER_RETURNS(orders((decider, state, input, now) ->
            decider.decide(input instanceof OrderInput.ReturnItems ? without("returns", state) : state, input, now))),
    LETS_THE_CUSTOMER_CANCEL_AFTER_A_SHIPMENT(orders((decider, state, input, now) -> decider.decide(
            input instanceof OrderInput.CancelOwnOrder ? without("shipments", state) : state, input, now))),
    REPORTS_NO_UNITS_WITH_A_CANCELLATION(orders((decider, state, input, now) -> decider.decide(state, input, now)
                    instanceof Decided<Order, Void> decided
            ? Decided.of(
                    decided.state(),
                    decided.published().stream().map(Mutant::withoutUnits).toList(),
                    List.of())
            : decider.decide(state, input, now))),
    REFUNDS_NO_RETURN(refunding(it -> it.refund().multipliedBy(0))),
    REFUNDS_THE_WHOLE_ORDER_FOR_A_RETURN(refunding(OrderEvent.ItemsReturned::total)),
    KEEPS_A_PAYMENT_FOR_A_FREE_ORDER(
            payments((decider, state, input, now) -> state == null && input instanceof PaymentInput.OrderCancelled
                    ? Decision.become(new Payment.Tombstone(input.orderId(), now))
                    : decider.decide(state, input, now))),
    KEEPS_THE_CREDIT_OF_A_PAID_ORDER(credit((decider, state, input, now) ->
            input instanceof UserInput.OrderConfirmed ? Decision.ignore() : decider.decide(state, input, now))),
    RELEASES_A_PAID_ORDER_AGAIN(credit((decider, state, input, now) -> state != null
                    && input instanceof UserInput.OrderCancelled order
                    && state.reservations().get(order.orderId()) instanceof Reservation.Paid paid
                    && paid.amount().isPositive()
                    && !state.user().credit().reserved().isLessThan(paid.amount())
                    && decider.decide(state, input, now) instanceof Decided<Account, Void> decided
            ? Decided.of(reserving(decided.state(), paid.amount().negated()), decided.published(), List.of())
            : decider.decide(state, input, now))),
    IGNORES_A_LATE_CAPTURE(payments((decider, state, input, now) -> state instanceof Payment.Capturing it
                    && it.isCancelled()
                    && input instanceof PaymentInput.CaptureAnswered result
                    && result.answer() instanceof CaptureAnswer.Taken
            ? declined(it, PaymentRefusal.ORDER_CANCELLED, now)
            : decider.decide(state, input, now))),
    SAYS_REFUNDED_AND_KEEPS_THE_MONEY(payments((decider, state, input, now) -> state instanceof Payment.Captured it
                    && input instanceof PaymentInput.OrderCancelled
            ? decider.decide(
                    it.cancelled(),
                    new PaymentInput.RefundAnswered(
                            it.orderId(),
                            Returns.of(new Refund(
                                    it.bill().refundKey(), it.bill().amount(), Refund.RefundStatus.SUCCEEDED, "none"))),
                    now)
            : decider.decide(state, input, now))),
    TAKES_UNKNOWN_FOR_DECLINED(payments((decider, state, input, now) ->
            state instanceof Payment.Capturing it && input instanceof PaymentInput.CaptureUnknown
                    ? declined(it, PaymentRefusal.DECLINED_BY_PROVIDER, now)
                    : decider.decide(state, input, now))),
    CAPTURES_UNDER_A_NEW_KEY_EACH_TIME(new Parts() {
        @Override
        Acquirer acquirer(Chance chance, Clock clock) {
            return new SimulatedProvider(chance, clock) {
                private int calls;

                @Override
                public CaptureAnswer capture(Charge charge) {
                    return capture(charge.key() + "-" + ++calls, charge.amount());
                }
            };
        }
    }),
    KEEPS_THE_CREDIT_OF_A_CANCELLED_ORDER(credit((decider, state, input, now) -> state != null
                    && input instanceof UserInput.OrderCancelled
                    && decider.decide(state, input, now) instanceof Decided<Account, Void> decided
            ? Decided.of(
                    new Account(state.userId(), state.user(), decided.state().reservations()),
                    decided.published(),
                    List.of())
            : decider.decide(state, input, now))),
    RESERVES_TWICE(credit((decider, state, input, now) -> input instanceof UserInput.OrderPlaced order
                    && decider.decide(state, input, now) instanceof Decided<Account, Void> decided
                    && decided.state().reservations().get(order.orderId()) instanceof Reservation.Reserved
            ? Decided.of(reserving(decided.state(), order.total()), decided.published(), List.of())
            : decider.decide(state, input, now))),
    GRANTS_ABOVE_THE_LIMIT(credit((decider, state, input, now) -> input instanceof UserInput.OrderPlaced order
                    && decider.decide(state, input, now) instanceof Decided<Account, Void> decided
                    && decided.state().reservations().get(order.orderId()) instanceof Reservation.Refused refused
                    && refused.reason() == CreditRefusal.INSUFFICIENT_CREDIT
            ? granted(state, order, now)
            : decider.decide(state, input, now))),
    SAYS_IT_AGAIN_UNDER_A_NEW_ID(credit((decider, state, input, now) ->
            decider.decide(state, input, now) instanceof Decided<Account, Void> decided
                    ? Decided.of(
                            decided.state(),
                            decided.published().stream()
                                    .map(said -> new PublishedEvent(said.event(), said.sequence(), now))
                                    .toList(),
                            List.of())
                    : decider.decide(state, input, now))),
    SENDS_EVERY_MAIL_TWICE(new Parts() {
        @Override
        Effects<NotificationInput, Notify> mail(Effects<NotificationInput, Notify> mail) {
            return effect -> {
                mail.perform(effect);
                return mail.perform(effect);
            };
        }
    }),
    SENDS_UNDER_A_NEW_MESSAGE_ID(new Parts() {
        private int mails;

        @Override
        String messageId(SendMail mail) {
            return mail.messageId() + ++mails;
        }
    }),
    TELLS_NOBODY_OF_CANCELLATIONS(new Parts() {
        @Override
        Decider<UserId, Recipient, NotificationInput, Notify> notifications(java.time.Duration addressDeadline) {
            return changed(
                    super.notifications(addressDeadline),
                    (decider, state, input, now) -> input instanceof NotificationInput.OrderCancelled
                            ? Decision.ignore()
                            : decider.decide(state, input, now));
        }
    });

    private final Parts parts;

    Mutant(Parts parts) {
        this.parts = parts;
    }

    /** The system with this mistake in it. */
    Parts parts() {
        return parts;
    }

    /** The same system without it. */
    Parts control() {
        return parts instanceof SimulatedStripe.WithStripe ? SimulatedStripe.PARTS : new Parts();
    }

    private interface Mistake<K extends Comparable<K>, S, I, F> {
        Decision<S, F> decide(Decider<K, S, I, F> right, S state, I input, Instant now);
    }

    private static <K extends Comparable<K>, S, I, F> Decider<K, S, I, F> changed(
            Decider<K, S, I, F> right, Mistake<K, S, I, F> mistake) {
        return changed(right, UnaryOperator.identity(), mistake);
    }

    private static <K extends Comparable<K>, S, I, F> Decider<K, S, I, F> changed(
            Decider<K, S, I, F> right, UnaryOperator<Object> misread, Mistake<K, S, I, F> mistake) {
        return new Decider<>() {
            @Override
            public I toInput(Object event, long sequence) {
                return right.toInput(misread.apply(event), sequence);
            }

            @Override
            public K key(I input) {
                return right.key(input);
            }

            @Override
            public Decision<S, F> decide(S state, I input, Instant now) {
                return mistake.decide(right, state, input, now);
            }
        };
    }

    private static Parts orders(Mistake<OrderId, Order, OrderInput, Void> mistake) {
        return new Parts() {
            @Override
            Decider<OrderId, Order, OrderInput, Void> orders(Deadlines deadlines) {
                return changed(super.orders(deadlines), mistake);
            }
        };
    }

    /** A saga that is wrong about which approvers an order waits for. */
    private static Parts awaitingApproval(BiFunction<Order.AwaitingApproval, OrderInput, List<String>> pending) {
        return new Parts() {
            @Override
            Decider<OrderId, Order, OrderInput, Void> ordersWithApprovers(Deadlines deadlines, Approvals approvals) {
                return changed(super.ordersWithApprovers(deadlines, approvals), (decider, state, input, now) -> {
                    Order mistaken = state instanceof Order.AwaitingApproval it
                            ? new Order.AwaitingApproval(
                                    it.purchase(), it.progress(), it.deadline(), pending.apply(it, input))
                            : state;
                    return decider.decide(mistaken, input, now);
                });
            }
        };
    }

    private static Parts payments(Mistake<OrderId, Payment, PaymentInput, ProviderCall> mistake) {
        return new Parts() {
            @Override
            Decider<OrderId, Payment, PaymentInput, ProviderCall> payments() {
                return changed(super.payments(), mistake);
            }
        };
    }

    private static Parts paymentsAtStripe(Mistake<OrderId, Payment, PaymentInput, ProviderCall> mistake) {
        return new SimulatedStripe.WithStripe() {
            @Override
            Decider<OrderId, Payment, PaymentInput, ProviderCall> payments() {
                return changed(super.payments(), mistake);
            }
        };
    }

    private static PublishedEvent asRefund(PublishedEvent published) {
        return published.event() instanceof PaymentEvent.PaymentChargedBack it
                ? Tampered.with(
                        published,
                        "event",
                        new PaymentEvent.PaymentRefunded(
                                it.paymentId(), it.orderId(), it.userId(), it.amount(), it.providerReference()))
                : published;
    }

    /** A payment-service that reads another refund from each return. */
    private static Parts refunding(Function<OrderEvent.ItemsReturned, Money> refund) {
        return new Parts() {
            @Override
            Decider<OrderId, Payment, PaymentInput, ProviderCall> payments() {
                return changed(
                        super.payments(),
                        event -> event instanceof OrderEvent.ItemsReturned it
                                ? Tampered.with(it, "refund", refund.apply(it))
                                : event,
                        Decider::decide);
            }
        };
    }

    private static PublishedEvent withoutUnits(PublishedEvent published) {
        return published.event() instanceof OrderEvent.OrderCancelled it
                ? Tampered.with(published, "event", Tampered.with(it, "units", null))
                : published;
    }

    /** @param list the component of the order's history that is emptied */
    private static Order without(String list, Order order) {
        return order.with(order.progress().with(Tampered.with(order.history(), list, List.of())));
    }

    private static Payment withoutAskedRefunds(Payment.Captured it) {
        var made = it.returns().refunds().stream()
                .filter(refund -> refund.status() != Refund.RefundStatus.ASKED)
                .toList();
        return Tampered.with(
                it.asking(null), "returns", new Returns(made, it.returns().disputes()));
    }

    private static Parts credit(Mistake<UserId, Account, UserInput, Void> mistake) {
        return new Parts() {
            @Override
            Decider<UserId, Account, UserInput, Void> credit() {
                return changed(super.credit(), mistake);
            }
        };
    }

    private static Parts inbox(UnaryOperator<Inbox> change) {
        return new Parts() {
            @Override
            public Database tables(MemoryDatabase database, SimulatedBroker broker) {
                Database it = super.tables(database, broker);
                return new Database(
                        it.transactions(), change.apply(it.inbox()), it.outbox(), it.suspects(), it.publishing());
            }
        };
    }

    private static Parts outbox(UnaryOperator<Outbox> change) {
        return new Parts() {
            @Override
            public Database tables(MemoryDatabase database, SimulatedBroker broker) {
                Database it = super.tables(database, broker);
                return with(it, change.apply(it.outbox()));
            }
        };
    }

    private static Database with(Database it, Outbox outbox) {
        return new Database(it.transactions(), it.inbox(), outbox, it.suspects(), it.publishing());
    }

    private static Decision<Payment, ProviderCall> declined(Payment.Billed it, PaymentRefusal reason, Instant now) {
        var declined = new Payment.Declined(it.bill(), null, reason, new Answer(1, now));
        return Decision.<Payment, ProviderCall>become(declined).publish(declined.event(), 1, now);
    }

    private static Account reserving(Account account, Money more) {
        User user = account.user();
        var credit = new Credit(user.credit().limit(), user.credit().reserved().plus(more));
        return new Account(
                user.id(), new User(user.id(), user.profile(), credit, user.sequence()), account.reservations());
    }

    private static Decision<Account, Void> granted(Account account, UserInput.OrderPlaced order, Instant now) {
        var answer = new dev.warren.users.domain.Answer(1, now);
        var reserved = new Reservation.Reserved(order.orderId(), order.userId(), order.total(), answer);
        var all = new java.util.HashMap<>(Map.copyOf(account.reservations()));
        all.put(order.orderId(), reserved);
        var with = new Account(account.userId(), account.user(), all);
        return Decision.<Account, Void>become(reserving(with, order.total())).publish(reserved.event(), 1, now);
    }

    /** An outbox to change one thing of. */
    static class ForwardingOutbox extends Outbox {

        private final Outbox kept;

        ForwardingOutbox(Outbox kept) {
            this.kept = kept;
        }

        @Override
        public void insert(Connection transaction, List<Message> messages, Instant now) throws SQLException {
            kept.insert(transaction, messages, now);
        }

        @Override
        public void insertUntil(Connection transaction, Message message, Instant due, Duration age)
                throws SQLException {
            kept.insertUntil(transaction, message, due, age);
        }

        @Override
        public void delete(Connection transaction, Collection<UUID> confirmed) throws SQLException {
            kept.delete(transaction, confirmed);
        }

        @Override
        public List<Message> claim(Connection transaction, Instant now, Duration age, int limit, long large)
                throws SQLException {
            return kept.claim(transaction, now, age, limit, large);
        }

        @Override
        public Backlog backlog(Connection transaction, int limit) throws SQLException {
            return kept.backlog(transaction, limit);
        }
    }
}
