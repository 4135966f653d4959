package dev.warren.payments.domain;

import static dev.warren.messaging.Decision.ignore;

import dev.warren.events.OrderEvent;
import dev.warren.events.OrderId;
import dev.warren.events.PaymentRefusal;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.payments.domain.Payment.Billed;
import dev.warren.payments.domain.Payment.Captured;
import dev.warren.payments.domain.Payment.Capturing;
import dev.warren.payments.domain.Payment.Declined;
import dev.warren.payments.domain.Payment.Tombstone;
import dev.warren.payments.domain.Payment.Unresolved;
import dev.warren.payments.domain.PaymentInput.CallResult;
import dev.warren.payments.domain.PaymentInput.CaptureAnswered;
import dev.warren.payments.domain.PaymentInput.CaptureUnknown;
import dev.warren.payments.domain.PaymentInput.DeadlinePassed;
import dev.warren.payments.domain.PaymentInput.ItemsReturned;
import dev.warren.payments.domain.PaymentInput.MethodChosen;
import dev.warren.payments.domain.PaymentInput.OrderCancelled;
import dev.warren.payments.domain.PaymentInput.OrderNews;
import dev.warren.payments.domain.PaymentInput.PaymentRequested;
import dev.warren.payments.domain.PaymentInput.RefundAnswered;
import dev.warren.payments.domain.PaymentInput.RefundAsked;
import dev.warren.payments.domain.PaymentInput.RefundUnknown;
import dev.warren.payments.domain.PaymentInput.RepaymentRecorded;
import dev.warren.payments.domain.PaymentInput.RetryAsked;
import dev.warren.payments.domain.PaymentInput.Signalled;
import dev.warren.payments.domain.PaymentInput.Wish;
import dev.warren.payments.provider.CaptureAnswer.Adopted;
import dev.warren.payments.provider.CaptureAnswer.Held;
import dev.warren.payments.provider.CaptureAnswer.Opened;
import dev.warren.payments.provider.CaptureAnswer.Refused;
import dev.warren.payments.provider.CaptureAnswer.Taken;
import dev.warren.payments.provider.CaptureAnswer.Waiting;
import dev.warren.payments.provider.Hold;
import dev.warren.payments.provider.ProviderTerms;
import dev.warren.payments.provider.Refund.RefundStatus;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.joda.money.Money;
import org.jspecify.annotations.Nullable;

/**
 * The payment table: one row per state and input. An uncertain outcome is never taken for a decline; the same call is made again
 * with the same key until the provider's answer is certain, or its memory of the key is not. {@link Captures} and {@link Refunds} hold the steps.
 */
public final class PaymentDecider implements Decider<OrderId, Payment, PaymentInput, ProviderCall> {

    private final Captures captures;
    private final Refunds refunds;

    public PaymentDecider(ProviderTerms terms) {
        this.captures = new Captures(terms);
        this.refunds = new Refunds(terms);
    }

    @Override
    public PaymentInput toInput(Object event, long sequence) {
        return switch (event) {
            case OrderEvent.PaymentRequested it ->
                new PaymentRequested(
                        it.orderId(),
                        it.userId(),
                        it.amount(),
                        Objects.requireNonNullElse(it.exactToken(), it.paymentMethod()),
                        it.returnUrl(),
                        it.checkoutHash(),
                        it.reference(),
                        it.locale());
            case OrderEvent.OrderCancelled it -> new OrderCancelled(it.orderId(), it.userId(), it.total());
            case OrderEvent.ItemsReturned it ->
                new ItemsReturned(it.orderId(), it.userId(), it.total(), it.number(), it.refund());
            default ->
                throw new IllegalArgumentException("payment-service does not consume "
                        + event.getClass().getSimpleName()
                        + "; it consumes only PaymentRequested, OrderCancelled and ItemsReturned");
        };
    }

    @Override
    public OrderId key(PaymentInput input) {
        return input.orderId();
    }

    @Override
    public Decision<Payment, ProviderCall> decide(@Nullable Payment state, PaymentInput input, Instant now) {
        if (state instanceof Billed it && input instanceof OrderNews news) {
            Optional<String> mistake = it.bill().contradictedBy(news);
            if (mistake.isPresent()) {
                return impossible(news, mistake.get());
            }
        }
        // This includes every return of a free order, which has no payment.
        if (input instanceof ItemsReturned items && items.refund().isZero()) {
            return ignore();
        }
        return switch (state) {
            case null ->
                switch (input) {
                    case PaymentRequested order -> captures.begin(Bill.of(order, now), now);
                    // A free order never requests a payment.
                    case OrderCancelled order when order.amount().isZero() -> ignore();
                    case OrderCancelled order -> Decision.become(new Tombstone(order.orderId(), now));
                    case ItemsReturned items -> notCaptured(items);
                    case CallResult result -> impossible(result, "the order has no payment");
                    case DeadlinePassed late -> ignore();
                    case Signalled stray -> ignore();
                    case Wish wish -> refused(null, wish);
                };
            case Tombstone it ->
                switch (input) {
                    case PaymentRequested order ->
                        Captures.answer(new Declined(
                                Bill.of(order, now), null, PaymentRefusal.ORDER_CANCELLED, Answer.first(now)));
                    case OrderCancelled again -> ignore();
                    case ItemsReturned items -> notCaptured(items);
                    case CallResult result ->
                        impossible(result, "the order was cancelled before a payment was requested");
                    case DeadlinePassed late -> ignore();
                    case Signalled stray -> ignore();
                    case Wish wish -> refused(it, wish);
                };
            case Capturing it ->
                switch (input) {
                    case PaymentRequested again -> ignore();
                    case OrderCancelled order -> captures.askUnlessAsking(it.cancelled(), now);
                    case ItemsReturned items -> notCaptured(items);
                    case CaptureAnswered result ->
                        switch (result.answer()) {
                            case Opened opened -> captures.opened(it, opened.reference(), now);
                            case Waiting waiting -> captures.waiting(it, result.attempt(), waiting, now);
                            case Taken taken -> refunds.captured(it, taken, now);
                            case Adopted earlier -> refunds.adopted(it, earlier, now);
                            case Held held -> Captures.hold(it, held, now);
                            case Refused refused -> Captures.declined(it, now);
                        };
                    case CaptureUnknown result -> captures.backOff(it, now);
                    case RefundAnswered result -> impossible(result, "the payment has not been captured yet");
                    case RefundUnknown result -> impossible(result, "the payment has not been captured yet");
                    case DeadlinePassed due -> captures.askAgain(it, now);
                    case Signalled news -> captures.askUnlessAsking(it, now);
                    case RetryAsked again -> ignore();
                    case MethodChosen wish
                    when Captures.takesAnother(it, wish.method(), now) -> captures.tryAnother(it, wish.method(), now);
                    case MethodChosen wish ->
                        wish.method().equals(it.attempt().method()) ? ignore() : refused(it, wish);
                    case RefundAsked wish -> refused(it, wish);
                    case RepaymentRecorded wish -> refused(it, wish);
                };
            case Declined it ->
                switch (input) {
                    case PaymentRequested again -> Captures.answer(it);
                    case OrderCancelled again -> ignore();
                    case ItemsReturned items -> notCaptured(items);
                    case CallResult late -> ignore();
                    case DeadlinePassed late -> ignore();
                    case Signalled late -> ignore();
                    case Wish wish -> refused(it, wish);
                };
            case Captured it ->
                switch (input) {
                    case PaymentRequested again -> Refunds.answerAgain(it);
                    case OrderCancelled order -> it.isCancelled() ? ignore() : refunds.cancel(it, now);
                    case ItemsReturned again when it.claims().containsKey(again.number()) -> repeated(it, again);
                    case ItemsReturned items -> refunds.claim(it, items, now);
                    case CaptureAnswered late ->
                        late.answer() instanceof Refused
                                ? impossible(late, "the payment is already captured")
                                : ignore();
                    case CaptureUnknown late -> ignore();
                    case RefundAnswered result -> refunds.learn(it, result.news(), now);
                    case RefundUnknown result -> refunds.backOff(it, now);
                    case DeadlinePassed due -> refunds.askAgain(it, now);
                    case Signalled news -> news.isAboutReturns() ? refunds.look(it, now) : ignore();
                    case RetryAsked wish
                    when PaymentStatus.of(it) == PaymentStatus.REFUND_FAILED -> refunds.retry(it, wish.author(), now);
                    case RetryAsked wish -> it.returns().has(RefundStatus.ASKED) ? ignore() : refused(it, wish);
                    case MethodChosen wish -> refused(it, wish);
                    case RefundAsked wish -> refunds.giveBack(it, wish, now);
                    case RepaymentRecorded wish when Refunds.canBeRepaid(it) -> refunds.repaid(it, wish.author(), now);
                    case RepaymentRecorded wish -> it.returns().has(RefundStatus.REPAID) ? ignore() : refused(it, wish);
                };
            case Unresolved it ->
                switch (input) {
                    case PaymentRequested again -> ignore();
                    // The earlier refund may have been for this very cancellation.
                    case OrderCancelled order
                    when it.hold() == Hold.EARLIER_PAYMENT_RETURNED && it.was() instanceof Capturing was ->
                        captures.askAnew(was.cancelled(), now);
                    case OrderCancelled order -> Decision.become(it.cancelled());
                    // The claim is paid once the outcome of the unresolved refund is known.
                    case ItemsReturned items ->
                        switch (it.was()) {
                            case Capturing was -> notCaptured(items);
                            case Captured was when was.claims().containsKey(items.number()) -> repeated(was, items);
                            case Captured was ->
                                Decision.become(
                                        new Unresolved(was.withClaim(items.number(), items.refund()), it.since()));
                        };
                    case CaptureUnknown late -> ignore();
                    case RefundUnknown late -> ignore();
                    case CallResult certain -> decide(it.was(), certain, now);
                    case DeadlinePassed late -> ignore();
                    case Signalled news -> it.was() instanceof Captured ? decide(it.was(), news, now) : ignore();
                    // Somebody answers for it that the provider still knows the key, or has never done it.
                    case RetryAsked wish ->
                        switch (it.was()) {
                            case Capturing was -> captures.retry(was, it.hold(), now);
                            case Captured was -> refunds.askAnew(was, now);
                        };
                    case Wish wish -> refused(it, wish);
                };
        };
    }

    /** Only a restore of order-service can give the number of a return to another one. */
    private static Decision<Payment, ProviderCall> repeated(Captured it, ItemsReturned again) {
        Money first = it.claims().get(again.number());
        return again.refund().equals(first)
                ? ignore()
                : impossible(
                        again,
                        ("return %s is already recorded with %s, not %s; check the payment's refunds, and refund by"
                                        + " amount what is still owed")
                                .formatted(again.number(), first, again.refund()));
    }

    /** Only a paid order has returns, so a restore has lost the capture. */
    private static Decision<Payment, ProviderCall> notCaptured(ItemsReturned items) {
        return impossible(
                items,
                "return %s is worth %s, but the order has no captured payment; redrive the event once it has one"
                        .formatted(items.number(), items.refund()));
    }

    private static Decision<Payment, ProviderCall> refused(@Nullable Payment it, Wish wish) {
        Object status = it == null ? "missing" : PaymentStatus.of(it);
        return Decision.reject("the payment of order " + wish.orderId()
                + switch (wish) {
                    case RetryAsked retry ->
                        " cannot be retried: it is %s, and only an UNRESOLVED or REFUND_FAILED payment can be retried"
                                .formatted(status);
                    case MethodChosen method ->
                        " cannot change its payment method: it is %s and is not waiting for another method"
                                .formatted(status);
                    case RepaymentRecorded repaid ->
                        " cannot be marked as repaid: it is %s and owes the customer no failed or cancelled refund"
                                .formatted(status);
                    case RefundAsked refund ->
                        " cannot be refunded: it is %s, and only a captured payment can be refunded".formatted(status);
                });
    }

    private static Decision<Payment, ProviderCall> impossible(PaymentInput input, String because) {
        return Decision.reject(
                "%s for order %s was rejected: %s".formatted(Decision.describe(input), input.orderId(), because));
    }
}
