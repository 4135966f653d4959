package dev.warren.system.simulation;

import dev.warren.events.OrderEvent.FreeOrderConfirmed;
import dev.warren.events.OrderEvent.OrderPlaced;
import dev.warren.events.OrderEvent.Placement;
import dev.warren.events.OrderId;
import dev.warren.events.OrderItem;
import dev.warren.events.OrderLine;
import dev.warren.events.OrderLines;
import dev.warren.events.PaymentMethod;
import dev.warren.events.UserId;
import dev.warren.messaging.NonRetryableException;
import dev.warren.orders.placing.IdempotentOrders;
import dev.warren.orders.placing.IdempotentOrders.Placed;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderInput.CancelOrder;
import dev.warren.orders.saga.Purchase;
import dev.warren.simulation.internal.Process;
import dev.warren.system.check.Amount;
import dev.warren.system.check.Call;
import dev.warren.users.domain.Account;
import dev.warren.users.domain.Profile;
import dev.warren.users.domain.UserInput;
import dev.warren.users.domain.UserInput.RegisterUser;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** The simulated customers, who register and then place orders. */
final class Customers {

    private static final CurrencyUnit EURO = CurrencyUnit.EUR;

    /** A user who registers, and asks again until that is certain. */
    private final class Registration {
        private final RegisterUser command;
        private boolean asking;
        private boolean done;

        Registration(RegisterUser command) {
            this.command = command;
        }

        void ask(Process<UserId, Account, UserInput, Void> edge) {
            asking = true;
            var answer = edge.commands().submit(command);
            edge.whenKilled(() -> answer.completeExceptionally(
                    new IllegalStateException("The simulated service was killed before it replied")));
            answer.whenComplete((account, failure) -> {
                asking = false;
                // A refusal means that the customer is already registered, and that the response was lost.
                done = failure == null || failure instanceof NonRetryableException;
            });
        }
    }

    private final Shop world;
    private final List<Registration> registrations = new ArrayList<>();
    private final List<Shopper> shoppers = new ArrayList<>();

    Customers(Shop world) {
        this.world = world;
        var users = new ArrayList<UserId>();
        for (int i = 0; i < world.setting.users(); i++) {
            var user = new UserId(world.newId());
            users.add(user);
            var limit = rarely(5) ? null : Money.ofMinor(EURO, 1000L * (1 + world.chance.below(30)));
            registrations.add(new Registration(
                    new RegisterUser(user, new Profile("User " + i, "user" + i + "@example.org"), limit)));
        }
        var stranger = new UserId(world.newId());
        for (int i = 0; i < world.setting.orders(); i++) {
            var user = world.chance.below(12) == 11 ? stranger : users.get(world.chance.below(users.size()));
            boolean isFree = !user.equals(stranger) && (withApproversOneIn(4) || rarely(12));
            var items =
                    List.of(new OrderItem("sku-" + i, 1 + world.chance.below(3), isFree ? Money.zero(EURO) : price()));
            var lines = world.clerks.map(it -> it.lines(items)).orElseGet(() -> OrderLines.of(items));
            shoppers.add(new Shopper("shopper-" + i, user, world.chance.below(4) > 0, lines));
        }
    }

    private Money price() {
        var currency = world.chance.below(20) == 19 ? CurrencyUnit.USD : EURO;
        return Money.ofMinor(currency, 100L * (1 + world.chance.below(50)));
    }

    /** False for the first choice, which is the only one that an enumerated world makes while it is built. */
    private boolean rarely(int cases) {
        return world.chance.below(cases) == cases - 1;
    }

    /** Only worlds with approvers have resends. */
    private boolean withApproversOneIn(int cases) {
        return world.approvers.filter(it -> it.oneIn(cases)).isPresent();
    }

    /** How far each of them is. */
    long history() {
        long history = 0;
        for (var registration : registrations) {
            history = history * 31 + (registration.done ? 2 : registration.asking ? 1 : 0);
        }
        for (var shopper : shoppers) {
            history = history * 31 + shopper.history();
        }
        return history;
    }

    boolean areDone() {
        return registrations.stream().allMatch(it -> it.done)
                && shoppers.stream().allMatch(Shopper::isDone);
    }

    /** Adds what they may do next. */
    void offer(List<Runnable> steps, Services services) {
        var users = Services.free(services.users);
        boolean allRegistered = true;
        for (var registration : registrations) {
            allRegistered &= registration.done;
            if (users != null && !registration.done && !registration.asking) {
                steps.add(() -> registration.ask(users));
            }
        }
        var orders = allRegistered ? Services.free(services.orders) : null;
        for (var shopper : shoppers) {
            if (orders != null && shopper.canAct()) {
                steps.add(() -> shopper.act(orders));
            }
        }
    }

    /** A customer who places one order, retries it with the same key, reads it, and may cancel it. */
    private final class Shopper {
        private final String name;
        private final UserId user;
        private final @Nullable String key;
        private final List<OrderLine> lines;
        private final PaymentMethod method;

        /** Whether it waits for the order's outcome before it does anything else. */
        private final boolean isPatient = rarely(2);

        /** Whether it cancels with its own token, and not through the staff. */
        private final boolean isOwn = rarely(2);

        private int fulfillments = isPatient && rarely(3) ? 1 : 0;
        private int cancels;
        private int looks;
        private int repeats;
        private int resends = withApproversOneIn(2) ? 2 : 0;
        private @Nullable OrderId placed;
        private boolean asking;
        private boolean givenUp;

        Shopper(String name, UserId user, boolean keyed, List<OrderLine> lines) {
            this.name = name;
            this.user = user;
            this.key = keyed ? name : null;
            this.lines = lines;
            this.method = PaymentMethod.spelled(world.provider.method(user));
            this.cancels = world.chance.below(isPatient ? 2 : 3) == 0 ? 1 + world.chance.below(2) : 0;
            this.looks = world.chance.below(3);
            this.repeats = keyed ? world.chance.below(2) : 0;
        }

        /** How far it is. */
        int history() {
            return Objects.hash(fulfillments, cancels, looks, repeats, resends, placed, asking, givenUp);
        }

        boolean isDone() {
            return !asking && (givenUp || placed != null && wishes() == 0);
        }

        boolean canAct() {
            boolean waits = isPatient
                    && placed != null
                    && world.order(placed).filter(it -> it.status().isOpen()).isPresent();
            return !asking && !isDone() && !waits;
        }

        private int wishes() {
            return cancels + looks + repeats + resends + fulfillments;
        }

        void act(Process<OrderId, Order, OrderInput, Void> edge) {
            int which = placed == null ? 0 : world.chance.below(wishes());
            if (placed == null) {
                order(edge);
            } else if (which < cancels) {
                cancels--;
                cancel(edge, placed);
            } else if (which < cancels + looks) {
                looks--;
                look(placed);
            } else if (which < cancels + looks + repeats) {
                repeats--;
                order(edge);
            } else if (which < cancels + looks + repeats + fulfillments) {
                fulfillments--;
                fulfill(edge, placed);
            } else {
                resends--;
                ask(
                        edge,
                        new Call.Resend(placed.value()),
                        edge.commands().submit(new OrderInput.ResendRequest(placed)),
                        Function.identity());
            }
        }

        private void order(Process<OrderId, Order, OrderInput, Void> edge) {
            Money total = OrderLines.total(lines);
            var amount = new Amount(
                    total.getAmountMinorLong(), total.getCurrencyUnit().getCode());

            Function<OrderId, Purchase> purchase =
                    id -> new Purchase(placement(id, total), key, null, lines, null, null);
            ask(
                    edge,
                    new Call.Place(user.value(), key, amount),
                    new IdempotentOrders(edge.commands())
                            .place(new OrderInput.PlaceOrder(purchase.apply(new OrderId(world.newId())))),
                    Placed::order);
        }

        private Placement placement(OrderId id, Money total) {
            List<OrderItem> items = OrderLines.items(lines);
            return total.isZero()
                    ? new FreeOrderConfirmed(id, user, items, total, OrderPlaced.UNKNOWN_COUNTRY)
                    : new OrderPlaced(id, user, items, total, method, OrderPlaced.UNKNOWN_COUNTRY);
        }

        private void cancel(Process<OrderId, Order, OrderInput, Void> edge, OrderId order) {
            ask(
                    edge,
                    isOwn ? new Call.CancelOwn(order.value()) : new Call.Cancel(order.value()),
                    edge.commands()
                            .submit(
                                    isOwn
                                            ? new OrderInput.CancelOwnOrder(order, world.cancellationWindow)
                                            : new CancelOrder(order)),
                    Function.identity());
        }

        /** The shipping hold is checked in the HTTP layer, which a world lacks. The chaos run covers it. */
        private void fulfill(Process<OrderId, Order, OrderInput, Void> edge, OrderId order) {
            if (!world.provider.hasReturns(order)) {
                ask(
                        edge,
                        new Call.Fulfill(order.value()),
                        edge.commands().submit(new OrderInput.FulfillOrder(order)),
                        Function.identity());
            }
        }

        /** A read of what is committed. */
        private void look(OrderId order) {
            Instant now = world.clock.instant();
            var outcome = world.order(order).<Call.Outcome>map(world::shown).orElseGet(() -> new Call.Fail(now, 404));
            world.note(name, now, new Call.Look(order.value()), outcome);
        }

        private <T> void ask(
                Process<?, ?, ?, ?> edge, Call.Request request, CompletableFuture<T> answer, Function<T, Order> order) {
            asking = true;
            Instant askedAt = world.clock.instant();
            edge.whenKilled(() -> answer.completeExceptionally(
                    new IllegalStateException("The simulated service was killed before it replied")));
            answer.whenComplete((shown, failure) -> {
                asking = false;
                var outcome = failure == null ? done(request, order.apply(shown)) : failed(request, failure);
                world.note(name, askedAt, request, outcome);
            });
        }

        private Call.Outcome done(Call.Request request, Order order) {
            if (request instanceof Call.Place) {
                placed = order.id();
            }
            return world.shown(order);
        }

        private Call.Outcome failed(Call.Request request, Throwable failure) {
            Call.Outcome outcome = world.failed(failure);
            givenUp |= request instanceof Call.Place && (outcome instanceof Call.Fail || key == null);
            return outcome;
        }
    }
}
