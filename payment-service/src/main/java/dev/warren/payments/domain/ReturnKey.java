package dev.warren.payments.domain;

import dev.warren.payments.provider.Returns;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The idempotency key of a return's refund, {@code refund-ORDER-return-NUMBER-ATTEMPT}.
 *
 * @param number the number of the return within its order
 * @param attempt from 1; a return gets a further refund if the last was withdrawn or paid only a part
 */
public record ReturnKey(int number, int attempt) {

    /** Any order matches, because a checkout that is repeated after a restore adopts the lost order's refunds. */
    private static final Pattern FORM = Pattern.compile("refund-[0-9a-f-]{36}-return-([0-9]{1,9})-([0-9]{1,9})");

    /** Returns empty for the key of any other refund. */
    public static Optional<ReturnKey> parse(String key) {
        var parts = FORM.matcher(key);
        return parts.matches()
                ? Optional.of(new ReturnKey(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2))))
                : Optional.empty();
    }

    /** Returns 0 if the return has no refund. The attempts can have gaps, because a restore can lose withdrawn ones. */
    private static int lastAttempt(Returns returns, int number) {
        return returns.refunds().stream()
                .flatMap(it -> parse(it.key()).stream())
                .filter(it -> it.number == number)
                .mapToInt(ReturnKey::attempt)
                .max()
                .orElse(0);
    }

    /** Returns whether the refunds include a later attempt for the same return. */
    public boolean isSupersededIn(Returns returns) {
        return lastAttempt(returns, number) > attempt;
    }

    /** Returns the key for the next refund of a return. */
    static String next(Payment.Captured payment, int number) {
        return prefix(payment.bill(), number) + (lastAttempt(payment.returns(), number) + 1);
    }

    /** Returns the beginning that the keys of all attempts for a return share. */
    static String prefix(Bill bill, int number) {
        return bill.refundKey() + "-return-" + number + "-";
    }
}
