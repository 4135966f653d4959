package dev.warren.system.check;

import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Ledger.Payment;
import dev.warren.system.check.Violation.Findings;
import java.math.BigInteger;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;

/** Compares each return with what its units were paid, and its refunds with the return: I22. */
final class ReturnRefunds {

    private static final Pattern KEY_OF_A_RETURN = Pattern.compile("refund-[0-9a-f-]{36}-return-(\\d{1,9})-\\d+");

    private ReturnRefunds() {}

    static void exact(Facts facts, Findings found) {
        Map<UUID, Payment> payments = new HashMap<>();
        facts.evidence.books().payments().forEach(it -> payments.put(it.orderId(), it));
        for (Order order : facts.evidence.books().orders()) {
            List<Contents> returns = facts.historyOf(order.id()).stream()
                    .filter(it -> it.kind().equals(SagaTable.RETURNED))
                    .map(Traffic.Event::contentsOrNone)
                    .toList();
            if (!returns.isEmpty()) {
                compareWithTotal(order, returns, facts.mayHaveNamedRefund(order.id()), found);
                compareWithLines(order, facts.linesOf(order.id()), returns, found);
            }
            Payment payment = payments.get(order.id());
            if (payment != null) {
                compareWithPayment(order, payment, returns, chargedBack(order, facts), found);
            }
        }
    }

    /** An operator can choose a smaller refund, and what Stripe cannot represent is carried over to the next return. */
    private static void compareWithTotal(Order order, List<Contents> returns, boolean mayBeLess, Findings found) {
        long worth = returns.stream()
                .flatMap(it -> it.units().stream())
                .mapToLong(Contents.Units::amount)
                .sum();
        long refunds = returns.stream().mapToLong(Contents::refund).sum();
        if (worth > order.total().minor()) {
            found.add("amount of the returned units of order", order.id(), "at most " + order.total(), worth);
        }
        boolean isLess = refunds <= worth - stepAtStripe(order.total().currency());
        if (refunds > worth || (isLess && !mayBeLess)) {
            found.add("refunds in the returns of order", order.id(), "the %s of their units".formatted(worth), refunds);
        }
    }

    private static int stepAtStripe(String currency) {
        if (currency.equals("MGA")) {
            return 100;
        }
        return Currency.getInstance(currency).getDefaultFractionDigits() > 2 ? 10 : 1;
    }

    /** A line's share of added tax is only bounded here. The total is exact once everything is returned. */
    private static void compareWithLines(
            Order order, List<Contents.Line> lines, List<Contents> returns, Findings found) {
        long tax = lines.stream()
                .filter(Contents.Line::tax)
                .mapToLong(Contents.Line::amount)
                .sum();
        boolean isAllReturned = !lines.isEmpty();
        long worth = 0;
        for (int number = 1; number <= lines.size(); number++) {
            Contents.Line line = lines.get(number - 1);
            List<Contents.Units> units = unitsOf(number, returns);
            long quantity = units.stream().mapToLong(Contents.Units::quantity).sum();
            long amount = units.stream().mapToLong(Contents.Units::amount).sum();
            long price = BigInteger.valueOf(line.amount())
                    .multiply(BigInteger.valueOf(quantity))
                    .divide(BigInteger.valueOf(line.quantity()))
                    .longValue();
            if (amount < price || amount > price + tax) {
                found.add(
                        "amount of the %s returned units of line %s of order".formatted(quantity, number),
                        order.id(),
                        tax == 0 ? price : "%s and at most %s of added tax".formatted(price, tax),
                        amount);
            }
            isAllReturned &= line.tax() || quantity == line.quantity();
            worth += amount;
        }
        if (isAllReturned) {
            found.equal(
                    "amount of all units of order", order.id(), order.total().minor(), worth);
        }
    }

    private static List<Contents.Units> unitsOf(int line, List<Contents> returns) {
        return returns.stream()
                .flatMap(it -> it.units().stream())
                .filter(it -> it.line() == line)
                .toList();
    }

    /** An earlier release counted a chargeback as paid for the returns, and listed nothing for it. */
    private static long chargedBack(Order order, Facts facts) {
        return facts.paymentOf(order.id()).stream()
                .filter(it -> it.kind().equals("payment.dispute-closed") && "LOST".equals(it.reason()))
                .mapToLong(it -> Amount.orZero(it.amount()))
                .sum();
    }

    /** Only a payment with the status CAPTURED has money left, and no dispute or refund to wait for. */
    private static void compareWithPayment(
            Order order, Payment payment, List<Contents> returns, long chargedBack, Findings found) {
        Map<Integer, Long> claimed = new HashMap<>();
        Map<Integer, Long> sent = new TreeMap<>();
        // An order that is placed again after a restore adopts the refunds of the lost one.
        Map<Integer, Long> adopted = new HashMap<>();
        for (Contents it : returns) {
            claimed.put(it.number(), it.refund());
            sent.put(it.number(), 0L);
        }
        Objects.requireNonNullElse(payment.refunds(), Map.<String, Long>of()).forEach((key, amount) -> {
            var ofReturn = KEY_OF_A_RETURN.matcher(key);
            if (ofReturn.matches()) {
                Map<Integer, Long> sums = key.contains(order.id().toString()) ? sent : adopted;
                sums.merge(Integer.valueOf(ofReturn.group(1)), amount, Long::sum);
            }
        });
        boolean isPayable = order.status().equals("CONFIRMED")
                && payment.status().equals("CAPTURED")
                && !payment.isLeftToOperator();
        sent.forEach((number, amount) -> {
            long claim = claimed.getOrDefault(number, 0L);
            if (amount > claim || (isPayable && amount + adopted.getOrDefault(number, 0L) + chargedBack < claim)) {
                found.add("refunds for return %s of order".formatted(number), order.id(), claim, amount);
            }
        });
    }
}
