package dev.warren.payments.domain;

import static dev.warren.messaging.Decision.ignore;

import dev.warren.events.OrderEvent;
import dev.warren.events.OrderId;
import dev.warren.events.PaymentRefusal;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.Decision.Decided;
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
import dev.warren.payments.domain.PaymentInput.DecisionMade;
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
import dev.warren.payments.domain.PaymentInput.StaffCommand;
import dev.warren.payments.domain.PaymentInput.Wish;
import dev.warren.payments.provider.CaptureAnswer.Adopted;
import dev.warren.payments.provider.CaptureAnswer.Held;
import dev.warren.payments.provider.CaptureAnswer.Opened;
import dev.warren.payments.provider.CaptureAnswer.Refused;
import dev.warren.payments.provider.CaptureAnswer.Taken;
import dev.warren.payments.provider.CaptureAnswer.Waiting;
import dev.warren.payments.provider.Hold;
import dev.warren.payments.provider.Mode;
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
    private final StaffRefunds staff;
    private final @Nullable Mode mode;

    public PaymentDecider(ProviderTerms terms) {
        this(terms, null);
    }

    /** @param mode the provider's mode, which is stored with each capture */
    public PaymentDecider(ProviderTerms terms, @Nullable Mode mode) {
        this.captures = new Captures(terms);
        this.refunds = new Refunds(terms);
        this.staff = new StaffRefunds(refunds);
        this.mode = mode;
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
                new ItemsReturned(
                        it.orderId(), it.userId(), it.total(), it.number(), it.refund(), it.items(), it.unassigned());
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
        if (!(state instanceof Billed before)) {
            return transition(state, input, now);
        }
        Decision<Payment, ProviderCall> decision = input instanceof StaffCommand command
                ? repeatedOrStale(before, command).orElseGet(() -> transition(before, input, now))
                : transition(before, input, now);
        return decision instanceof Decided<Payment, ProviderCall> it && it.state() instanceof Billed after
                ? Decided.of(recorded(before, after, input), it.published(), it.effects())
                : decision;
    }

    /** The key comes first, because the first request has raised the version. */
    private static Optional<Decision<Payment, ProviderCall>> repeatedOrStale(Billed payment, StaffCommand command) {
        return Optional.ofNullable(payment.captured())
                .flatMap(it -> Repeats.recognize(it, command))
                .or(() -> command.sender()
                        .version()
                        .mismatch(StaffCommand.CHANGED, "the payment of order " + payment.orderId(), payment.version())
                        .map(Decision::reject));
    }

    /** Adds what every transition stores: the version, the mode of a capture, and the key of a command. */
    private Payment recorded(Billed before, Billed after, PaymentInput input) {
        Captured earlier = before.captured();
        Billed next = earlier != null && after instanceof Captured it && input instanceof StaffCommand command
                ? Repeats.remember(earlier, it, command)
                : after;
        Mode captureMode = earlier == null && after instanceof Captured
                ? mode
                : before.bill().mode();
        return next.with(next.bill().with(captureMode, Versions.after(before, after)));
    }

    private Decision<Payment, ProviderCall> transition(@Nullable Payment state, PaymentInput input, Instant now) {
        if (state instanceof Billed it && input instanceof OrderNews news) {
            Optional<String> mistake = it.bill().contradictedBy(news);
            if (mistake.isPresent()) {
                return impossible(news, mistake.get());
            }
        }
        // A free order has no payment. A captured one records such a return, which can own a refund after a restore.
        if (input instanceof ItemsReturned items
                && items.refund().isZero()
                && (state == null || state.captured() == null)) {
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
                    case DecisionMade wish -> refused(it, wish);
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
                    case ItemsReturned again
                    when it.claims().returns().get(again.number()) instanceof Claim first -> repeated(first, again);
                    case ItemsReturned items -> refunds.follow(it, withClaim(it, items), now);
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
                    when it.returns().has(RefundStatus.FAILED) && !it.returns().blocksRefunds() ->
                        staff.retry(it, wish.sender(), now);
                    case RetryAsked wish ->
                        it.returns().has(RefundStatus.ASKED) ? alreadyDone(it, wish) : refused(it, wish);
                    case MethodChosen wish -> refused(it, wish);
                    case RefundAsked wish -> staff.giveBack(it, wish, now);
                    case DecisionMade wish -> staff.decide(it, wish, now);
                    case RepaymentRecorded wish
                    when !StaffRefunds.repayable(it).isEmpty() -> staff.repaid(it, wish.sender(), now);
                    case RepaymentRecorded wish ->
                        it.returns().has(RefundStatus.REPAID) ? alreadyDone(it, wish) : refused(it, wish);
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
                            case Captured was
                            when was.claims().returns().get(items.number()) instanceof Claim first ->
                                repeated(first, items);
                            case Captured was -> Decision.become(new Unresolved(withClaim(was, items), it.since()));
                        };
                    case CaptureUnknown late -> ignore();
                    case RefundUnknown late -> ignore();
                    case CallResult certain -> transition(it.was(), certain, now);
                    case DeadlinePassed late -> ignore();
                    case Signalled news -> it.was() instanceof Captured ? transition(it.was(), news, now) : ignore();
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

    /** Unlike an operator's refund, a return is never rejected for an obstacle, because no caller would try again. */
    private static Captured withClaim(Captured it, ItemsReturned event) {
        Money refund = event.refund();
        return event.unassigned() == null
                ? it.withInheritedClaim(event.number(), refund, event.items())
                : it.with(it.claims()
                        .with(event.number(), new Claim(refund, refund, event.unassigned(), false, event.items())));
    }

    /** Only a restore of order-service can give the number of a return to another one. */
    private static Decision<Payment, ProviderCall> repeated(Claim first, ItemsReturned again) {
        boolean isSameAmount = again.refund().equals(first.refund());
        return isSameAmount && first.isFor(again.items())
                ? ignore()
                : impossible(
                        again,
                        ("return %s is already recorded with %s; check the payment's refunds, and refund by amount what"
                                        + " is still owed")
                                .formatted(
                                        again.number(),
                                        isSameAmount ? "other units" : first.refund() + ", not " + again.refund()));
    }

    /** Only a paid order has returns, so a restore has lost the capture. */
    private static Decision<Payment, ProviderCall> notCaptured(ItemsReturned items) {
        return impossible(
                items,
                "return %s is worth %s, but the order has no captured payment; redrive the event once it has one"
                        .formatted(items.number(), items.refund()));
    }

    /** The key is stored, so that a late repeat of the command does not apply to a later failure. */
    private static Decision<Payment, ProviderCall> alreadyDone(Captured it, StaffCommand command) {
        return command.sender().idempotencyKey() == null ? ignore() : Decision.become(it);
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
                    case DecisionMade decision ->
                        " has nothing to decide: it is %s. Read its `owed` again".formatted(status);
                    case RefundAsked refund ->
                        " cannot be refunded: it is %s, and only a captured payment can be refunded".formatted(status);
                });
    }

    private static Decision<Payment, ProviderCall> impossible(PaymentInput input, String because) {
        return Decision.reject(
                "%s for order %s was rejected: %s".formatted(Decision.describe(input), input.orderId(), because));
    }
}
