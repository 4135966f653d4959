package dev.warren.system.simulation;

import dev.warren.events.ExactRate;
import dev.warren.events.OrderId;
import dev.warren.events.OrderItem;
import dev.warren.events.OrderLine;
import dev.warren.events.OrderLine.Kind;
import dev.warren.events.OrderLines;
import dev.warren.events.Provider;
import dev.warren.events.Tracking;
import dev.warren.orders.saga.Order;
import dev.warren.orders.saga.OrderInput;
import dev.warren.orders.saga.OrderInput.CancelOrder;
import dev.warren.orders.saga.OrderInput.CorrectShipment;
import dev.warren.orders.saga.OrderInput.FulfillOrder;
import dev.warren.orders.saga.OrderInput.ReturnItems;
import dev.warren.orders.saga.OrderInput.ReturnTerms;
import dev.warren.orders.saga.OrderInput.Ship;
import dev.warren.orders.saga.OrderInput.Units;
import dev.warren.orders.saga.Submission;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.PaymentInput;
import dev.warren.payments.domain.ProviderCall;
import dev.warren.simulation.internal.Process;
import dev.warren.system.check.Call;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * Careless staff who add charges to orders, change addresses, ship in parts and take returns. They work on one order at
 * the same time, name units that may be gone, and repeat earlier requests. They have their own random stream, so they
 * change nothing in a world without them.
 */
final class Clerks {

    private static final int MOST_REQUESTS = 12;

    private record Request(Call.Request call, OrderInput command) {}

    /** The work on one order. */
    private final class Desk {
        private final List<Request> made = new ArrayList<>();
        private final boolean isHasty = oneIn(3);

        /** Random requests alone would rarely get as far as a second shipment. */
        private final boolean shipsFirst = oneIn(2);

        private int remaining = random.nextInt(MOST_REQUESTS + 1);
        private boolean correctsEarly = oneIn(3);
        private int unanswered;

        boolean canAct(Order order) {
            return remaining > 0
                    && unanswered < (isHasty ? 2 : 1)
                    && (correctsEarly || !order.status().isOpen());
        }
    }

    private final SplittableRandom random;
    private final Map<OrderId, Desk> desks = new HashMap<>();
    private int requests;
    private boolean isRetrying;

    Clerks(SplittableRandom random) {
        this.random = random;
    }

    /** Returns the lines of an order for these items. They are free only if the items are. */
    List<OrderLine> lines(List<OrderItem> items) {
        var lines = new ArrayList<>(OrderLines.of(items));
        OrderLine first = lines.getFirst();
        Money price = first.unitPrice();
        if (oneIn(2)) {
            String sku = oneIn(3) ? first.sku() : "gift";
            lines.add(new OrderLine(Kind.GOODS, sku, "Gift", 1 + random.nextInt(3), price, null, null, null));
        }
        if (price.isZero()) {
            return lines;
        }
        if (oneIn(2)) {
            lines.add(charge(Kind.SHIPPING, cents(price, 490), "0.19", null));
        }
        if (oneIn(2)) {
            lines.add(charge(Kind.TAX, cents(price, 1 + random.nextInt(99)), "0.08875", List.of(1)));
        }
        return OrderLines.discounted(lines, cents(price, random.nextInt(8)));
    }

    private static OrderLine charge(Kind kind, Money amount, String rate, @Nullable List<Integer> covers) {
        return new OrderLine(kind, null, null, 1, amount, null, ExactRate.parse(rate), covers);
    }

    private static Money cents(Money like, int minor) {
        return Money.ofMinor(like.getCurrencyUnit(), minor);
    }

    /** Adds a step for each order on which they can work now. */
    void offer(Shop world, Services services, List<Runnable> steps) {
        var edge = Services.free(services.orders);
        for (Order order : world.tables.orders.rows.values()) {
            Desk desk = desks.computeIfAbsent(order.id(), it -> new Desk());
            if (edge != null && desk.canAct(order)) {
                steps.add(() -> act(order, desk, world, edge));
            }
        }
        var payments = Services.free(services.payments);
        if (payments != null && !isRetrying) {
            unresolved(world).ifPresent(order -> steps.add(() -> retry(order, payments)));
        }
    }

    /** If Stripe has stored an error under the key of a small refund, payment-service ends up asking an operator. */
    private static Optional<OrderId> unresolved(Shop world) {
        return world.tables.payments.rows.values().stream()
                .filter(it -> it instanceof Payment.Unresolved)
                .map(Payment::orderId)
                .findFirst();
    }

    private void retry(OrderId order, Process<OrderId, Payment, PaymentInput, ProviderCall> edge) {
        isRetrying = true;
        submit(new PaymentInput.RetryAsked(order), edge).whenComplete((payment, failure) -> isRetrying = false);
    }

    private static <S, I> CompletableFuture<S> submit(I command, Process<OrderId, S, I, ?> edge) {
        var answer = edge.commands().submit(command);
        edge.whenKilled(() -> answer.completeExceptionally(
                new IllegalStateException("The simulated service was killed before it replied")));
        return answer;
    }

    boolean areDone(Shop world) {
        return desks.size() == world.tables.orders.rows.size()
                && unresolved(world).isEmpty()
                && desks.values().stream().allMatch(it -> it.remaining == 0 && it.unanswered == 0);
    }

    private void act(Order order, Desk desk, Shop world, Process<OrderId, Order, OrderInput, Void> edge) {
        Request request = choose(order, desk, world);
        desk.correctsEarly = false;
        desk.remaining--;
        // The shipping hold is checked in the HTTP layer, which a world lacks. The chaos run covers it.
        if (request.call() instanceof Call.Shipping && world.provider.hasReturns(order.id())) {
            return;
        }
        desk.made.add(request);
        desk.unanswered++;
        // Their requests overlap, so each is a client of its own.
        String client = "clerk-" + ++requests;
        Instant askedAt = world.clock.instant();
        submit(request.command(), edge).whenComplete((shown, failure) -> {
            desk.unanswered--;
            world.note(client, askedAt, request.call(), failure == null ? world.shown(shown) : world.failed(failure));
        });
    }

    private Request choose(Order order, Desk desk, Shop world) {
        if (desk.correctsEarly) {
            return changeAddress(order);
        }
        if (!desk.made.isEmpty() && oneIn(4)) {
            return desk.made.get(random.nextInt(desk.made.size()));
        }
        boolean isPacking = desk.shipsFirst
                && order.fulfilledAt() == null
                && order.history().shipments().size() < 2;
        OrderId id = order.id();
        String key = "key-" + requests;
        var tracking = new Tracking("DHL", "parcel-" + requests, null);
        long version = order.progress().sequence();
        Long stated = oneIn(4) ? null : version;
        Submission any = Submission.of(null, stated);
        return switch (isPacking ? 6 : random.nextInt(16)) {
            case 0 -> changeAddress(order);
            case 1 -> new Request(new Call.Cancel(id.value()), new CancelOrder(id, !oneIn(4), !oneIn(4), any));
            case 2 -> new Request(new Call.Fulfill(id.value()), new FulfillOrder(id, any));
            case 3 ->
                new Request(new Call.Ship(id.value(), key), new Ship(id, null, tracking, Submission.of(key, stated)));
            case 4, 5 ->
                new Request(
                        new Call.Correct(id.value()), new CorrectShipment(id, 1 + random.nextInt(2), tracking, any));
            case 6, 7, 8, 9 ->
                new Request(
                        new Call.Ship(id.value(), key),
                        new Ship(id, units(order), tracking, Submission.of(key, version)));
            default -> takeBack(order, key, world);
        };
    }

    /** They refund nothing for an exchange, nor usually if money has gone back without naming units. */
    private Request takeBack(Order order, String key, Shop world) {
        Money zero = Money.zero(order.purchase().total().getCurrencyUnit());
        Payment payment = world.tables.payments.rows.get(order.id());
        Payment.Captured captured = payment == null ? null : payment.captured();
        Money unassigned = captured == null ? zero : captured.unassigned();
        boolean namesRefund = unassigned.isPositive() ? !oneIn(4) : oneIn(8);
        return new Request(
                new Call.Return(order.id().value(), key, namesRefund),
                new ReturnItems(
                        order.id(),
                        units(order),
                        oneIn(2),
                        oneIn(2) ? null : Boolean.valueOf(oneIn(2)),
                        namesRefund ? zero : null,
                        new ReturnTerms(Provider.STRIPE, true, unassigned),
                        Submission.of(key, order.progress().sequence())));
    }

    private Request changeAddress(Order order) {
        var address = new UUID(0, random.nextInt(3));
        return new Request(new Call.Correct(order.id().value()), new OrderInput.ChangeAddress(order.id(), address));
    }

    /** Usually one unit of one line. */
    private List<Units> units(Order order) {
        int lines = order.purchase().lines().size();
        int line = 1 + random.nextInt(lines);
        var units = new Units(line, null, oneIn(4) ? 2 : 1);
        return line > 1 && oneIn(4) ? List.of(new Units(1, null, 1), units) : List.of(units);
    }

    private boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }
}
