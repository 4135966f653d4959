package dev.warren.system.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.local.stripe.StripeBooks;
import dev.warren.simulation.internal.Chance;
import java.util.ArrayList;
import java.util.List;

/**
 * Staff who refund payments in Stripe's Dashboard, and cancel some refunds there. When they cancel one that
 * payment-service made, they refund its amount again, so every cancelled order must end up refunded in full.
 */
final class RefundingStaff {

    private final Chance chance;
    private final StripeBooks books;
    private final List<Runnable> planned = new ArrayList<>();

    RefundingStaff(Chance chance, StripeBooks books) {
        this.chance = chance;
        this.books = books;
    }

    /** @param it the intent, refund or dispute that has changed */
    void notice(JsonNode it) {
        if (!it.path("status").asText().equals("succeeded")) {
            return;
        }
        String id = it.path("id").asText();
        long amount = it.path("amount").asLong();
        if (it.path("object").asText().equals("payment_intent")) {
            if (chance.below(2) == 0) {
                planned.add(() -> refund(id, chance.below(4) == 0 ? amount : amount / 3));
            }
        } else if (!it.path("metadata").isEmpty() && chance.below(2) == 0) {
            String intent = it.path("payment_intent").asText();
            planned.add(() -> {
                books.cancelRefund(id);
                books.refundInDashboard(intent, amount).orElseThrow();
            });
        }
    }

    private void refund(String intent, long amount) {
        books.refundInDashboard(intent, amount)
                .filter(refund -> chance.below(2) == 0)
                .ifPresent(refund -> planned.add(() -> books.cancelRefund(refund)));
    }

    /** They hesitate, so that the services often get several steps further in between. */
    void offer(List<Runnable> steps) {
        for (Runnable action : planned) {
            steps.add(() -> {
                if (chance.below(24) == 0) {
                    planned.remove(action);
                    action.run();
                }
            });
        }
    }

    boolean areDone() {
        return planned.isEmpty();
    }
}
