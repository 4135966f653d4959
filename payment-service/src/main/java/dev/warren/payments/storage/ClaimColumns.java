package dev.warren.payments.storage;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.warren.events.ReturnedUnits;
import dev.warren.messaging.database.Row;
import dev.warren.payments.domain.Claim;
import dev.warren.payments.domain.Claims;
import dev.warren.payments.domain.Claims.OperatorDecision;
import dev.warren.payments.domain.Payment.Captured;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** The columns that hold a payment's {@link Claims}. The previous release knows only {@code return_claims}. */
final class ClaimColumns {

    record ReturnDetails(long refundMinor, long unassignedMinor, boolean inherited, List<ReturnedUnits> items) {}

    record StoredDecision(
            String owed,
            long refundMinor,
            long closedMinor,
            @Nullable String author) {}

    private ClaimColumns() {}

    static @Nullable String amounts(Captured payment) {
        return byNumber(payment, it -> it.amount().getAmountMinorLong());
    }

    static @Nullable String details(Captured payment) {
        return byNumber(
                payment,
                it -> new ReturnDetails(
                        it.refund().getAmountMinorLong(),
                        it.unassigned().getAmountMinorLong(),
                        it.isInherited(),
                        it.items()));
    }

    private static @Nullable String byNumber(Captured payment, Function<Claim, Object> value) {
        var values = new TreeMap<Integer, Object>();
        payment.claims().returns().forEach((number, claim) -> values.put(number, value.apply(claim)));
        return JsonColumns.write(values);
    }

    static @Nullable String decisions(Captured payment) {
        return JsonColumns.write(payment.claims().decisions().stream()
                .map(it -> new StoredDecision(
                        it.owed(), it.refund().getAmountMinorLong(), it.closed().getAmountMinorLong(), it.author()))
                .toList());
    }

    /** Returns the payment with its claims. What an earlier release has written without details is inherited. */
    static Captured read(Row row, Captured payment) throws SQLException {
        Map<Integer, Long> amounts = JsonColumns.read(row, "return_claims", new TypeReference<>() {}, Map.of());
        Map<Integer, ReturnDetails> details =
                JsonColumns.read(row, "return_details", new TypeReference<>() {}, Map.of());
        List<StoredDecision> stored = JsonColumns.read(row, "refund_decisions", new TypeReference<>() {}, List.of());
        CurrencyUnit currency = payment.bill().amount().getCurrencyUnit();
        List<OperatorDecision> decisions = stored.stream()
                .map(it -> new OperatorDecision(
                        it.owed(),
                        Money.ofMinor(currency, it.refundMinor()),
                        Money.ofMinor(currency, it.closedMinor()),
                        it.author()))
                .toList();
        var claims = new HashMap<Integer, Claim>();
        amounts.forEach((number, minor) -> {
            ReturnDetails it = details.getOrDefault(number, new ReturnDetails(minor, 0, true, List.of()));
            claims.put(
                    number,
                    new Claim(
                            Money.ofMinor(currency, it.refundMinor()),
                            Money.ofMinor(currency, minor),
                            Money.ofMinor(currency, it.unassignedMinor()),
                            it.inherited(),
                            it.items()));
        });
        boolean isCancellationInherited = row.text("is_cancellation_inherited") == null
                ? payment.isCancelled() && payment.returns().hasOpenDispute()
                : row.flag("is_cancellation_inherited");
        Captured read = payment.with(new Claims(Map.copyOf(claims), decisions, isCancellationInherited));
        // This comes last, because the refunds of all returns must be told from unassigned money first.
        for (Map.Entry<Integer, Claim> claim : claims.entrySet()) {
            if (!details.containsKey(claim.getKey())) {
                read = read.withInheritedClaim(claim.getKey(), claim.getValue().refund(), List.of());
            }
        }
        return read;
    }
}
