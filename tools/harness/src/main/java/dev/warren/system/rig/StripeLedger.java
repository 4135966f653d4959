package dev.warren.system.rig;

import dev.warren.local.stripe.StripeBooks;
import dev.warren.system.check.Amount;
import dev.warren.system.check.Ledger.Entry;
import java.time.Instant;
import java.util.List;

/** Converts the records of the fake Stripe server to the checker's ledger entries. */
public final class StripeLedger {
    private StripeLedger() {}

    public static List<Entry> entries(List<StripeBooks.Line> lines) {
        return lines.stream()
                .map(it -> new Entry(
                        it.reference(),
                        it.kind(),
                        it.order(),
                        it.reference(),
                        new Amount(minor(it), it.currency()),
                        it.kind().equals("REFUND") ? it.intent() : null,
                        Instant.ofEpochMilli(it.atMillis())))
                .toList();
    }

    private static long minor(StripeBooks.Line line) {
        return switch (line.currency()) {
            case "ISK", "UGX" -> line.amount() / 100;
            case "MGA" -> line.amount() * 100;
            default -> line.amount();
        };
    }
}
