package dev.warren.payments.storage;

import static dev.warren.messaging.database.Table.column;

import dev.warren.events.OrderId;
import dev.warren.events.PaymentId;
import dev.warren.events.PaymentRefusal;
import dev.warren.events.UserId;
import dev.warren.messaging.database.Row;
import dev.warren.messaging.database.Table;
import dev.warren.messaging.database.Table.Column;
import dev.warren.payments.domain.Answer;
import dev.warren.payments.domain.Asking;
import dev.warren.payments.domain.Bill;
import dev.warren.payments.domain.Claims;
import dev.warren.payments.domain.Owed;
import dev.warren.payments.domain.Payment;
import dev.warren.payments.domain.Payment.Active;
import dev.warren.payments.domain.Payment.Billed;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.domain.Payment.Capturing;
import dev.warren.payments.domain.Payment.Declined;
import dev.warren.payments.domain.Payment.Receipt;
import dev.warren.payments.domain.Payment.Tombstone;
import dev.warren.payments.domain.Payment.Unresolved;
import dev.warren.payments.domain.PaymentStatus;
import dev.warren.payments.provider.Hold;
import dev.warren.payments.provider.Mode;
import dev.warren.payments.provider.Refund.RefundStatus;
import java.sql.SQLException;
import java.util.function.Function;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/** The rows of {@code payments}. */
final class PaymentRows {

    static final Table<Payment> TABLE = new Table<>(
                    "payments",
                    PaymentRows::read,
                    column("order_id", "uuid", it -> it.orderId().value()),
                    ofBill("payment_id", "uuid", it -> it.paymentId().value()),
                    ofBill("user_id", "uuid", it -> it.userId().value()),
                    ofBill("amount_minor", "bigint", it -> it.amount().getAmountMinorLong()),
                    ofBill(
                            "currency",
                            "text",
                            it -> it.amount().getCurrencyUnit().getCode()),
                    ofBill("method", "text", Bill::method),
                    ofBill("requested_at", "timestamptz", Bill::requestedAt),
                    ofBill("return_url", "text", Bill::returnUrl),
                    ofBill("checkout_hash", "text", Bill::checkoutHash),
                    ofBill("order_reference", "text", Bill::reference),
                    ofBill("locale", "text", Bill::locale),
                    ofBill("mode", "text", Bill::mode),
                    column("version", "bigint", it -> it instanceof Billed billed ? billed.version() : 0),
                    column("status", "text", PaymentStatus::of),
                    column("reason", "text", PaymentRows::reason),
                    column("updated_at", "timestamptz", Payment::since),
                    column("is_cancelled", "boolean", PaymentRows::isCancelled),
                    of("asking_since", "timestamptz", PaymentRows::asking, Asking::since),
                    of("attempts", "int", PaymentRows::asking, Asking::attempts),
                    of("deadline", "timestamptz", PaymentRows::asking, Asking::deadline),
                    column("capture_reference", "text", PaymentRows::captureReference),
                    column("refund_reference", "text", PaymentRows::refundReference),
                    column("details", "text", PaymentRows::details),
                    ofCaptured("refund_requests", it -> JsonColumns.write(it.requests())),
                    ofCaptured("refund_authors", it -> JsonColumns.write(it.authors())),
                    ofCaptured("return_claims", ClaimColumns::amounts),
                    ofCaptured("return_details", ClaimColumns::details),
                    ofCaptured("refund_decisions", ClaimColumns::decisions),
                    column("is_cancellation_inherited", "boolean", PaymentRows::isCancellationInherited),
                    column("needs_operator", "boolean", Owed::needsOperator),
                    ofCaptured("paid_with", Captured::paidWith),
                    of("charged_back_minor", "bigint", PaymentRows::chargedBack, Money::getAmountMinorLong),
                    column("is_abandoned", "boolean", it -> it instanceof Declined declined && declined.isAbandoned()),
                    of("sequence", "bigint", PaymentRows::answer, Answer::sequence),
                    of("said_at", "timestamptz", PaymentRows::answer, Answer::at))
            .withSteps();

    private PaymentRows() {}

    private static Column<Payment> ofBill(String name, String type, Function<Bill, ?> value) {
        return of(name, type, it -> it instanceof Billed billed ? billed.bill() : null, value);
    }

    private static Column<Payment> ofCaptured(String name, Function<Captured, @Nullable String> text) {
        return column(name, "text", it -> known(it) instanceof Captured captured ? text.apply(captured) : null);
    }

    private static <P> Column<Payment> of(String name, String type, Function<Payment, P> part, Function<P, ?> value) {
        return column(name, type, it -> {
            P found = part.apply(it);
            return found == null ? null : value.apply(found);
        });
    }

    static Payment read(Row row) throws SQLException {
        return switch (row.constant(PaymentStatus.class, "status")) {
            case TOMBSTONE -> new Tombstone(new OrderId(row.id("order_id")), row.time("updated_at"));
            case CAPTURING, AWAITING_CUSTOMER, SETTLING -> capturing(row);
            case DECLINED ->
                new Declined(
                        bill(row),
                        row.text("capture_reference"),
                        row.constant(PaymentRefusal.class, "reason"),
                        answer(row),
                        row.flag("is_abandoned"));
            case CAPTURED, REFUNDING, REFUND_PENDING, REFUNDED, REFUND_FAILED, DISPUTED -> captured(row);
            case UNRESOLVED ->
                row.text("capture_reference") == null
                                || Hold.EARLIER_PAYMENT_RETURNED.name().equals(row.text("reason"))
                        ? new Unresolved(capturing(row), row.time("updated_at"), row.constant(Hold.class, "reason"))
                        : new Unresolved(captured(row), row.time("updated_at"));
        };
    }

    private static Capturing capturing(Row row) throws SQLException {
        Bill bill = bill(row);
        var details = Details.read(row.text("details"), Details.OfCapturing.usual(bill));
        return new Capturing(
                bill,
                row.text("capture_reference"),
                details.attempt(),
                row.flag("is_cancelled"),
                details.sequence(),
                asking(row));
    }

    private static Captured captured(Row row) throws SQLException {
        Bill bill = bill(row);
        Money chargedBack = row.text("charged_back_minor") == null
                ? null
                : Money.ofMinor(bill.amount().getCurrencyUnit(), row.number("charged_back_minor"));
        var receipt =
                new Receipt(row.text("capture_reference"), row.text("refund_reference"), answer(row), chargedBack);
        var status = row.constant(PaymentStatus.class, "status");
        var details = Details.read(row.text("details"), Details.OfCaptured.usual(bill, receipt, status));
        var payment = new Captured(
                bill,
                receipt,
                details.returns(),
                row.flag("is_cancelled"),
                details.sequence(),
                row.time("deadline") == null ? null : asking(row),
                row.time(status == PaymentStatus.UNRESOLVED ? "asking_since" : "updated_at"),
                JsonColumns.requests(row),
                JsonColumns.authors(row),
                Claims.NONE,
                row.text("paid_with"));
        return ClaimColumns.read(row, payment);
    }

    private static Bill bill(Row row) throws SQLException {
        return new Bill(
                new PaymentId(row.id("payment_id")),
                new OrderId(row.id("order_id")),
                new UserId(row.id("user_id")),
                Money.ofMinor(CurrencyUnit.of(row.text("currency")), row.number("amount_minor")),
                row.text("method"),
                row.time("requested_at"),
                row.text("return_url"),
                row.text("checkout_hash"),
                row.text("order_reference"),
                row.text("locale"),
                row.text("mode") == null ? null : row.constant(Mode.class, "mode"),
                row.number("version"));
    }

    private static Asking asking(Row row) throws SQLException {
        return new Asking(row.time("asking_since"), (int) row.number("attempts"), row.time("deadline"));
    }

    private static Answer answer(Row row) throws SQLException {
        return new Answer(row.number("sequence"), row.time("said_at"));
    }

    /** What it was when it was given up; otherwise itself. */
    static Payment known(Payment payment) {
        return payment instanceof Unresolved it ? it.was() : payment;
    }

    static @Nullable String reason(Payment payment) {
        return switch (payment) {
            case Declined it -> it.reason().name();
            case Captured it -> it.returns().has(RefundStatus.FAILED) ? "REFUND_REFUSED" : null;
            case Unresolved it ->
                it.hold() == null ? "REFUND_UNKNOWN" : it.hold().name();
            case Tombstone it -> null;
            case Capturing it -> null;
        };
    }

    private static boolean isCancelled(Payment payment) {
        return known(payment) instanceof Active it ? it.isCancelled() : payment instanceof Tombstone;
    }

    private static @Nullable Boolean isCancellationInherited(Payment payment) {
        return known(payment) instanceof Captured it && it.isCancelled()
                ? it.claims().isCancellationInherited()
                : null;
    }

    static @Nullable Asking asking(Payment payment) {
        return known(payment) instanceof Active it ? it.asking() : null;
    }

    private static @Nullable Answer answer(Payment payment) {
        return known(payment) instanceof Captured it
                ? it.receipt().answer()
                : payment instanceof Declined it ? it.answer() : null;
    }

    static @Nullable String captureReference(Payment payment) {
        return switch (payment) {
            case Capturing it -> it.reference();
            case Captured it -> it.receipt().capture();
            case Declined it -> it.reference();
            case Unresolved it -> captureReference(it.was());
            case Tombstone it -> null;
        };
    }

    static @Nullable String refundReference(Payment payment) {
        return known(payment) instanceof Captured it ? it.receipt().refund() : null;
    }

    private static @Nullable Money chargedBack(Payment payment) {
        return known(payment) instanceof Captured it ? it.receipt().chargedBack() : null;
    }

    private static @Nullable String details(Payment payment) {
        if (known(payment) instanceof Captured it) {
            return Details.write(
                    Details.OfCaptured.of(
                            it.bill(),
                            it.returns(),
                            it.sequence(),
                            it.withheld().getAmountMinorLong()),
                    Details.OfCaptured.usual(it.bill(), it.receipt(), PaymentStatus.of(payment)));
        }
        if (known(payment) instanceof Capturing it) {
            var details = new Details.OfCapturing(it.attempt(), it.sequence());
            // Without details, an UNRESOLVED row with a reference implies a refund.
            return payment instanceof Unresolved && it.reference() != null
                    ? Details.write(details)
                    : Details.write(details, Details.OfCapturing.usual(it.bill()));
        }
        return null;
    }
}
