package dev.warren.system.chaos;

import dev.warren.local.Await;
import dev.warren.local.stripe.StripeBooks;
import dev.warren.local.stripe.StripeStandIn;
import dev.warren.system.http.Edge;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The shop's staff during a chaos run with Stripe. They refund a part of some payments, in turn through the HTTP API
 * and in the Dashboard, and cancel every third of those refunds. Thread-safe.
 */
final class ShopRefunds {
    private static final int EVERY_NTH_PAYMENT = 4;
    private static final int EVERY_NTH_REFUND_IS_CANCELLED = 3;

    private final StripeStandIn stripe;
    private final Edge payments;
    private final Set<String> seen = new HashSet<>();

    private final List<Part> toCancel = new ArrayList<>();

    private int captures;
    private int throughApi;
    private int unconfirmed;
    private int inDashboard;
    private int cancelled;
    private boolean isOver;

    private record Part(String intent, long amount) {}

    ShopRefunds(StripeStandIn stripe, Edge payments) {
        this.stripe = stripe;
        this.payments = payments;
    }

    /** Acts on what has happened at Stripe since the last call. */
    synchronized void act() {
        if (isOver) {
            return;
        }
        for (StripeBooks.Line line : stripe.books().lines()) {
            if (!seen.add(line.reference())) {
                continue;
            }
            if (line.kind().equals("CAPTURE") && ++captures % EVERY_NTH_PAYMENT == 0) {
                refund(line);
            } else if (line.kind().equals("REFUND") && toCancel.remove(new Part(line.intent(), -line.amount()))) {
                stripe.books().cancelRefund(line.reference());
                cancelled++;
            }
        }
    }

    private void refund(StripeBooks.Line capture) {
        int turn = captures / EVERY_NTH_PAYMENT;
        long amount = capture.amount() / 3;
        if (turn % EVERY_NTH_REFUND_IS_CANCELLED == 0) {
            toCancel.add(new Part(capture.intent(), amount));
        }
        if (turn % 2 == 0) {
            stripe.books().refundInDashboard(capture.intent(), amount).ifPresent(refund -> inDashboard++);
        } else if (request(capture, amount)) {
            throughApi++;
        } else {
            unconfirmed++;
        }
    }

    /** A fault or a cancellation may come first. The ledger must be right whatever becomes of the request. */
    private boolean request(StripeBooks.Line capture, long amount) {
        try {
            String id = payments.get("/payments?orderId=" + capture.order())
                    .body()
                    .at("/items/0/id")
                    .asText();
            var money = Map.of("amount", BigDecimal.valueOf(amount, 2).toPlainString(), "currency", capture.currency());
            return !id.isEmpty()
                    && payments.post(
                                            "/payments/" + id + "/refunds",
                                            Map.of("amount", money),
                                            Map.of("Idempotency-Key", "part-of-" + id))
                                    .status()
                            == 202;
        } catch (IOException unavailable) {
            return false;
        }
    }

    /** Stops acting, and blocks until Stripe has delivered its webhooks. Returns false if that takes too long. */
    boolean finish(Duration atMost) {
        synchronized (this) {
            isOver = true;
        }
        return Await.until(atMost, stripe.webhooks()::isIdle);
    }

    @Override
    public synchronized String toString() {
        return "Partial refunds: %s through the API (%s more were refused or unanswered), %s in the Dashboard, %s cancelled"
                .formatted(throughApi, unconfirmed, inDashboard, cancelled);
    }
}
