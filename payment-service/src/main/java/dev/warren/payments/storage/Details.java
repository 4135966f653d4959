package dev.warren.payments.storage;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.warren.events.ContractModule;
import dev.warren.payments.domain.Attempt;
import dev.warren.payments.domain.Bill;
import dev.warren.payments.domain.Payment.Receipt;
import dev.warren.payments.domain.PaymentStatus;
import dev.warren.payments.provider.Refund;
import dev.warren.payments.provider.Refund.RefundStatus;
import dev.warren.payments.provider.Returns;
import org.jspecify.annotations.Nullable;

/**
 * The column {@code details}: JSON of what the other columns cannot say. It is null for a payment that goes the usual way, captured at once and
 * refunded whole, which is all that earlier releases write and read.
 */
final class Details {
    private static final JsonMapper JSON = JsonMapper.builder()
            .addModule(ContractModule.forEvents())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private Details() {}

    record OfCapturing(Attempt attempt, long sequence) {
        static OfCapturing usual(Bill bill) {
            return new OfCapturing(Attempt.first(bill), 0);
        }
    }

    /**
     * The two sums are written for the consistency check, which compares them with the provider's ledger.
     *
     * @param returnedMinor what the provider has given back
     * @param keptMinor what rightly stays at the provider after a cancellation, because it was repaid another way or
     *     the shop cancelled its refund; null for nothing
     */
    record OfCaptured(
            Returns returns,
            long sequence,
            long returnedMinor,
            @Nullable Long keptMinor) {
        static OfCaptured of(Bill bill, Returns returns, long sequence, long withheldMinor) {
            long repaid = returns.refunds(RefundStatus.REPAID).stream()
                    .mapToLong(it -> it.amount().getAmountMinorLong())
                    .sum();
            long held = returns.left(bill.amount()).getAmountMinorLong() + repaid;
            long kept = Math.min(held, repaid + withheldMinor);
            return new OfCaptured(returns, sequence, bill.amount().getAmountMinorLong() - held, kept > 0 ? kept : null);
        }

        static OfCaptured usual(Bill bill, Receipt receipt, PaymentStatus status) {
            RefundStatus whole = switch (status) {
                case REFUNDING, UNRESOLVED -> RefundStatus.ASKED;
                case REFUNDED -> RefundStatus.SUCCEEDED;
                case REFUND_FAILED -> RefundStatus.FAILED;
                default -> null;
            };
            return of(
                    bill,
                    whole == null
                            ? Returns.NONE
                            : Returns.of(new Refund(bill.refundKey(), bill.amount(), whole, receipt.refund())),
                    receipt.answer().sequence(),
                    0);
        }
    }

    static <T extends Record> @Nullable String write(T details, T usual) {
        return details.equals(usual) ? null : write(details);
    }

    static String write(Record details) {
        return JSON.valueToTree(details).toString();
    }

    static <T extends Record> T read(@Nullable String details, T usual) {
        try {
            return details == null ? usual : JSON.readerFor(usual.getClass()).readValue(details);
        } catch (JsonProcessingException changed) {
            throw new IllegalStateException(
                    "The column payments.details contains a value that payment-service cannot parse; it may"
                            + " have been modified outside the service",
                    changed);
        }
    }
}
