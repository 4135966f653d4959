package dev.warren.system.admin;

import dev.warren.local.errors.LocalException;
import dev.warren.payments.provider.OutcomeUnknownException;
import dev.warren.system.check.Invariant;
import dev.warren.system.check.Violation;
import dev.warren.system.check.collect.LiveSystem;
import dev.warren.system.reconcile.Difference;
import dev.warren.system.reconcile.Reconciliation;
import dev.warren.system.reconcile.Restore;
import dev.warren.system.reconcile.ShopRecords;
import dev.warren.system.reconcile.StripeAccount;
import dev.warren.system.shop.PaymentSources;
import java.io.PrintWriter;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** The money rules of {@code check} for payments through Stripe, by the comparison of {@code reconcile}. */
final class StripeCheck {

    /** Stripe lists 100 payments in about a second, so a check cannot read a large shop's whole history. */
    private static final int MAX_ORDERS = 10_000;

    private static final Duration MAX_AGE = Duration.ofDays(30);

    private final Consumer<Violation> found;
    private final List<Restore> restores;
    private long lost;
    private long unknownToAccount;

    private StripeCheck(Consumer<Violation> found, List<Restore> restores) {
        this.found = found;
        this.restores = restores;
    }

    /** Does nothing if no payment went through Stripe. Prints what it could not check. */
    static void run(LiveSystem system, boolean isCompose, Consumer<Violation> found, PrintWriter out, PrintWriter err) {
        String any =
                "select count(*) from (select from payments where starts_with(capture_reference, 'pi_') limit 1) as one";
        if (system.count("payment-service", any) > 0) {
            var sources = PaymentSources.of(isCompose);
            try (var shop = new ShopRecords(sources.orders(), sources.payments())) {
                run(shop, sources.variables(), Clock.systemUTC(), found, out, err);
            }
        }
    }

    static void run(
            ShopRecords shop,
            Map<String, String> variables,
            Clock clock,
            Consumer<Violation> found,
            PrintWriter out,
            PrintWriter err) {
        Instant now = clock.instant();
        Instant oldest = now.minus(MAX_AGE);
        Instant from = shop.timeOfOrder(MAX_ORDERS).filter(oldest::isBefore).orElse(oldest);
        var check = new StripeCheck(found, shop.restores());
        try {
            Reconciliation.run(new StripeAccount(variables).reader(clock), shop, from, now, check::judge, err);
        } catch (LocalException | OutcomeUnknownException e) {
            out.println("Not checked: I5, I6 and I8 against Stripe's records. " + e.getMessage());
            return;
        }
        if (shop.hasOrdersBefore(from)) {
            out.println("Not checked: Stripe's records before %s. To compare them, run reconcile with --from."
                    .formatted(from));
        }
        if (check.unknownToAccount > 0) {
            out.println("Not checked: payments that this Stripe account does not have, such as those of a sandbox: "
                    + check.unknownToAccount);
        }
        if (check.lost > 0) {
            out.println(
                    "Payments at Stripe that have no order, or that a restore lost: %s. To list them, run reconcile."
                            .formatted(check.lost));
        }
    }

    private void judge(Difference it) {
        switch (it.kind()) {
            case NO_ORDER, HELD -> lost++;
            case NOT_AT_STRIPE -> unknownToAccount++;
            case NOT_RECORDED -> {
                if (restores.stream().anyMatch(restore -> restore.lost(it))) {
                    lost++;
                } else {
                    violates(Invariant.I6, it);
                }
            }
            case NOT_PAID, AMOUNT -> violates(Invariant.I5, it);
            case STATUS, REFUND, DISPUTE -> violates(Invariant.I6, it);
            case NOT_REFUNDED -> violates(Invariant.I8, it);
        }
    }

    private void violates(Invariant invariant, Difference it) {
        found.accept(new Violation(
                invariant,
                it.kind().label().toLowerCase(Locale.ROOT) + ": order",
                it.order().toString(),
                it.inShop() + " as in the shop",
                it.atStripe() + " at Stripe" + (it.payment() == null ? "" : " (%s)".formatted(it.payment()))));
    }
}
