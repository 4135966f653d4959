package dev.warren.system.admin;

import dev.warren.internal.connections.Failures;
import dev.warren.local.errors.LocalException;
import dev.warren.payments.provider.OutcomeUnknownException;
import dev.warren.payments.provider.stripe.StripeReader;
import dev.warren.system.reconcile.LostPaymentRefunds;
import dev.warren.system.reconcile.Reconciliation;
import dev.warren.system.reconcile.Restore;
import dev.warren.system.reconcile.ShopRecords;
import dev.warren.system.reconcile.StripeAccount;
import dev.warren.system.shop.PaymentSources;
import java.io.Console;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compares the shop's payments with Stripe's. It needs only the databases and Stripe. */
@Command(
        name = "reconcile",
        description = "Compare the shop with its Stripe account. List the payments without an order, and the orders,"
                + " refunds and disputes that differ from Stripe's. No service has to run.",
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:nothing differs, or payments are simulated",
            "1:something differs (it is listed on standard output)",
            "2:the comparison or a refund could not be completed (an error is printed to standard error)"
        },
        footer = {
            "%nPayment without an order: deliver by hand, or refund it with --refund or in the Stripe"
                    + " Dashboard. Cancel an unfinished one there. The payments of another Warren shop on the same"
                    + " account are listed in this way too.",
            "%nPayment not recorded: retry the order's payment if it is UNRESOLVED, and otherwise refund"
                    + " this one.",
            "%nPayment held: it was completed and then refunded or disputed after the backup. Review it,"
                    + " and retry it.",
            "%nOrder not refunded: Stripe holds money for a cancelled order. Retry its failed refund, or"
                    + " issue a new one.",
            "%nOrder not paid: the order is confirmed without a successful payment. Do not ship it.",
            "%nPayment not at Stripe: check the API key. The payment may belong to a sandbox.",
            "%nDifferent status, amount, refund or dispute: look at the payment in the Dashboard. A restart"
                    + " of payment-service reads the refunds and disputes of the last 30 days.",
            "%nPayments in progress and those of other systems are only counted. A change at Stripe is in"
                    + " progress for payments.stripe.sweep-interval plus one minute. The command uses a fifth of"
                    + " payments.stripe.requests-per-second, and changes nothing without --refund. Such a refund sends"
                    + " no email, and a checkout that is repeated after it waits for an operator.",
            "%nThe command check makes the same comparison for the newest 10,000 orders of the last 30" + " days."
        })
public final class ReconcileCommand extends WritingCommand {
    private static final int INCOMPLETE = 2;
    private static final Duration RECENT = Duration.ofDays(7);
    private static final Duration BEFORE_RESTORE = Duration.ofHours(1);

    @Mixin
    private SystemOptions which;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description = "The start of the period, such as 2026-11-21T18:00:00Z (default: 7 days before its end, or an"
                    + " hour before what restores in those days lost).")
    private @Nullable Instant from;

    @Option(names = "--to", paramLabel = "TIME", description = "The end of the period (default: now).")
    private @Nullable Instant to;

    @Option(
            names = "--refund",
            description = "Offer to refund each payment that a restore lost, if its order is lost too or cancelled."
                    + " Requires a terminal, where you confirm each refund.")
    private boolean refunds;

    @Override
    public Integer call() {
        try {
            if (refunds && Boolean.parseBoolean(System.getenv("WARREN_TOOLS_DRILL"))) {
                throw new LocalException(
                        "REFUND_NOT_OFFERED",
                        "this restore is a drill, and the live shop may still have the orders. Leave out --refund.");
            }
            var sources = PaymentSources.of(which.isCompose());
            try (var shop = new ShopRecords(sources.orders(), sources.payments())) {
                return reconcile(shop, sources.variables(), Clock.systemUTC(), ReconcileCommand::terminal);
            }
        } catch (LocalException e) {
            err().println(e.getMessage());
        } catch (OutcomeUnknownException e) {
            err().println("STRIPE_UNREADABLE: the command stopped before it was complete. " + e.getMessage());
        } catch (RuntimeException e) {
            // The usual exit code of a failure would mean that a difference was found.
            err().println("FAILED: " + Failures.describe(e));
        }
        return INCOMPLETE;
    }

    int reconcile(ShopRecords shop, Map<String, String> variables, Clock clock, Supplier<Predicate<String>> operator) {
        var account = new StripeAccount(variables);
        if (account.provider().equals("simulated") || account.provider().isEmpty() && !shop.hasStripePayments()) {
            out().println("Payments are simulated, so there is nothing to compare.");
            return 0;
        }
        StripeReader stripe = account.reader(clock);
        LostPaymentRefunds offers = refunds ? new LostPaymentRefunds(stripe, shop) : null;
        Predicate<String> confirms = refunds ? operator.get() : question -> false;
        Instant end =
                to == null ? clock.instant().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1) : to;
        List<Restore> recent = shop.restores().stream()
                .filter(it -> it.restoredAt().isAfter(end.minus(RECENT))
                        && it.restoredTo().isBefore(end))
                .toList();
        Instant start = announceStart(end, recent);
        var summary = Reconciliation.run(
                stripe,
                shop,
                start,
                end,
                difference -> {
                    out().println(difference);
                    if (offers != null) {
                        offers.consider(difference);
                    }
                },
                err());
        if (summary.ofOtherProviders() > 0) {
            out().println("Orders that were paid through another provider, and not compared: "
                    + summary.ofOtherProviders());
        }
        out().println("payments %s, in progress %s, of other systems %s, differences %s"
                .formatted(summary.payments(), summary.inProgress(), summary.ofOtherSystems(), summary.differences()));
        int refunded = offers == null ? 0 : offers.offer(confirms, out());
        if (summary.inProgress() > 0 && !recent.isEmpty()) {
            out().println("Payments are still in progress. Run reconcile again when their orders have ended, because a"
                    + " payment that the restore lost is not refunded automatically if its order is cancelled.");
        }
        return summary.differences() == refunded ? 0 : 1;
    }

    private Instant announceStart(Instant end, List<Restore> recent) {
        Instant start = end.minus(RECENT);
        String reason = " (%s days)".formatted(RECENT.toDays());
        if (from != null) {
            start = from;
            reason = "";
        } else if (!recent.isEmpty()) {
            Restore earliest = Collections.min(recent, Comparator.comparing(Restore::restoredTo));
            start = earliest.restoredTo().minus(BEFORE_RESTORE).truncatedTo(ChronoUnit.SECONDS);
            reason = recent.stream()
                    .map(it -> "from %s to %s".formatted(it.restoredTo(), it.restoredAt()))
                    .collect(Collectors.joining(", and another ", " (a restore lost the time ", ")"));
        }
        if (!start.isBefore(end)) {
            throw new LocalException("BAD_OPTION", "--from must be before %s but was %s".formatted(end, start));
        }
        out().println("Comparing with Stripe from %s to %s%s".formatted(start, end, reason));
        return start;
    }

    /** Not standard input, where one pipe could confirm every refund. */
    private static Predicate<String> terminal() {
        Console console = System.console();
        if (console == null) {
            throw new LocalException(
                    "REFUND_NOT_OFFERED",
                    "--refund asks before each refund, so run it in a terminal, and do not redirect its input or output.");
        }
        return question -> {
            String answer = console.readLine("%s [y/N] ", question);
            return answer != null && answer.strip().matches("(?i)y|yes");
        };
    }
}
