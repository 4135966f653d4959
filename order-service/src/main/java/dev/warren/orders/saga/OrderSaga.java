package dev.warren.orders.saga;

import static dev.warren.events.ApprovalEvent.TIMEOUT;
import static dev.warren.events.CancellationReason.CREDIT_TIMEOUT;
import static dev.warren.events.CancellationReason.PAYMENT_ABANDONED;
import static dev.warren.events.CancellationReason.PAYMENT_DECLINED;
import static dev.warren.events.CancellationReason.PAYMENT_TIMEOUT;
import static dev.warren.messaging.Decision.ignore;
import static dev.warren.orders.saga.Outstanding.NOTHING;
import static dev.warren.orders.saga.Outstanding.RELEASE;
import static dev.warren.orders.saga.Outstanding.RELEASE_AND_REFUND;

import dev.warren.events.CancellationReason;
import dev.warren.events.OrderEvent;
import dev.warren.events.OrderId;
import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.orders.saga.Order.AwaitingApproval;
import dev.warren.orders.saga.Order.AwaitingCredit;
import dev.warren.orders.saga.Order.AwaitingPayment;
import dev.warren.orders.saga.Order.Cancelled;
import dev.warren.orders.saga.Order.Confirmed;
import dev.warren.orders.saga.OrderInput.Answer;
import dev.warren.orders.saga.OrderInput.ApprovalGranted;
import dev.warren.orders.saga.OrderInput.ApprovalRefused;
import dev.warren.orders.saga.OrderInput.Change;
import dev.warren.orders.saga.OrderInput.CreditRefused;
import dev.warren.orders.saga.OrderInput.CreditReleased;
import dev.warren.orders.saga.OrderInput.CreditReserved;
import dev.warren.orders.saga.OrderInput.DeadlinePassed;
import dev.warren.orders.saga.OrderInput.EarlierEvent;
import dev.warren.orders.saga.OrderInput.PaymentCaptured;
import dev.warren.orders.saga.OrderInput.PaymentChargedBack;
import dev.warren.orders.saga.OrderInput.PaymentDeclined;
import dev.warren.orders.saga.OrderInput.PaymentDelayed;
import dev.warren.orders.saga.OrderInput.PaymentNoted;
import dev.warren.orders.saga.OrderInput.PaymentRefunded;
import dev.warren.orders.saga.OrderInput.PlaceOrder;
import dev.warren.orders.saga.OrderInput.ResendRequest;
import dev.warren.orders.saga.OrderInput.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The saga as a table, which names each input in each state. An order passes the credit check, its approvers if there
 * are any, and the payment. Each step publishes one event, with the order's next sequence number.
 *
 * <p>In each state, the first row is the normal flow. Then follow the other rows that change the order, the inputs that
 * are refused, and the late or repeated ones that are ignored.
 */
public final class OrderSaga implements Decider<OrderId, Order, OrderInput, Void> {

    private final Supplier<Deadlines> deadlines;
    private final Approvals approvals;

    public OrderSaga(Deadlines deadlines) {
        this(deadlines, Approvals.NONE);
    }

    public OrderSaga(Deadlines deadlines, Approvals approvals) {
        this(() -> deadlines, approvals);
    }

    /** @param deadlines read whenever an order begins to wait */
    public OrderSaga(Supplier<Deadlines> deadlines, Approvals approvals) {
        this.deadlines = deadlines;
        this.approvals = approvals;
    }

    @Override
    public Decision<Order, Void> decide(@Nullable Order state, OrderInput input, Instant now) {
        if (state != null && input instanceof Answer answer) {
            Optional<String> mistake = state.purchase().contradictedBy(answer);
            if (mistake.isPresent()) {
                return impossible(answer, mistake.get());
            }
        }
        if (state != null && input instanceof ResendRequest(var id, EarlierEvent event) && event != null) {
            return republish(state, event);
        }
        return switch (state) {
            case null ->
                switch (input) {
                    case PlaceOrder order -> place(order.purchase(), order.author(), now);
                    case Answer answer -> impossible(answer, "there is no such order");
                    case Verdict verdict -> impossible(verdict, "there is no such order");
                    case Change _, ResendRequest _, DeadlinePassed _ -> ignore();
                };
            case AwaitingCredit it ->
                switch (input) {
                    case CreditReserved _ ->
                        afterCreditCheck(it.purchase(), it.progress().next(now), now);
                    case CreditRefused answer -> cancelWithoutCredit(it, answer, now);
                    case DeadlinePassed _ -> it.isOverdue(now) ? cancel(it, CREDIT_TIMEOUT, RELEASE, now) : ignore();
                    case Change command -> Changes.decide(it, command, now);
                    case ResendRequest _ -> publish(it.again(now), it.purchase().placed());
                    case PaymentCaptured answer -> impossible(answer, "no payment has been requested yet");
                    case PaymentDeclined answer -> impossible(answer, "no payment has been requested yet");
                    case PaymentDelayed answer -> impossible(answer, "no payment has been requested yet");
                    case CreditReleased _,
                            PaymentRefunded _,
                            PaymentChargedBack _,
                            PaymentNoted _,
                            Verdict _,
                            PlaceOrder _ -> ignore();
                };
            case AwaitingApproval it ->
                switch (input) {
                    case ApprovalGranted verdict
                    when it.pending().contains(verdict.approver()) -> grant(it, verdict.approver(), now);
                    case ApprovalRefused verdict
                    when it.pending().contains(verdict.approver()) ->
                        refuse(it, List.of(verdict.approver()), verdict.code(), verdict.sku(), now);
                    case DeadlinePassed _ ->
                        it.isOverdue(now) ? refuse(it, it.pending(), TIMEOUT, null, now) : ignore();
                    case Change command -> Changes.decide(it, command, now);
                    case ResendRequest _ -> publish(it.again(now), Events.approvalRequested(it.purchase()));
                    case CreditRefused answer -> impossible(answer, "the order has passed the credit check");
                    case PaymentCaptured answer -> impossible(answer, "no payment has been requested yet");
                    case PaymentDeclined answer -> impossible(answer, "no payment has been requested yet");
                    case PaymentDelayed answer -> impossible(answer, "no payment has been requested yet");
                    case CreditReserved _,
                            CreditReleased _,
                            PaymentRefunded _,
                            PaymentChargedBack _,
                            PaymentNoted _,
                            Verdict _,
                            PlaceOrder _ -> ignore();
                };
            case AwaitingPayment it ->
                switch (input) {
                    case PaymentCaptured answer -> confirmPaid(it, answer, now);
                    case PaymentDeclined answer ->
                        cancel(it, answer.isAbandoned() ? PAYMENT_ABANDONED : PAYMENT_DECLINED, RELEASE, now);
                    case DeadlinePassed _ ->
                        it.isOverdue(now) ? cancel(it, PAYMENT_TIMEOUT, RELEASE_AND_REFUND, now) : ignore();
                    case Change command -> Changes.decide(it, command, now);
                    case ResendRequest _ -> publish(it.again(now), Events.paymentRequested(it.purchase()));
                    case PaymentDelayed answer -> waitLonger(it, answer, now);
                    case CreditRefused answer -> impossible(answer, "the credit is already reserved");
                    case CreditReserved _,
                            CreditReleased _,
                            PaymentRefunded _,
                            PaymentChargedBack _,
                            PaymentNoted _,
                            Verdict _,
                            PlaceOrder _ -> ignore();
                };
            case Confirmed it ->
                switch (input) {
                    case Change command -> Changes.decide(it, command, now);
                    case CreditRefused answer -> impossible(answer, "the credit is already reserved");
                    case PaymentDeclined answer -> impossible(answer, "the payment is already captured");
                    case ResendRequest _ -> nothingToResend(it);
                    case CreditReserved _,
                            PaymentCaptured _,
                            DeadlinePassed _,
                            CreditReleased _,
                            PaymentRefunded _,
                            PaymentChargedBack _,
                            PaymentDelayed _,
                            PaymentNoted _,
                            Verdict _,
                            PlaceOrder _ -> ignore();
                };
            case Cancelled it ->
                switch (input) {
                    case CreditReleased _ -> note(it, it.outstanding().withoutRelease(), now);
                    case PaymentRefunded _, PaymentDeclined _, PaymentChargedBack _ ->
                        note(it, it.outstanding().withoutRefund(), now);
                    case ResendRequest _ -> resend(it, now);
                    case Change command -> Changes.decide(it, command, now);
                    case CreditReserved _, CreditRefused _ -> ignore(); // the release follows either
                    case PaymentCaptured _ -> ignore(); // the refund undoes it
                    case DeadlinePassed _, PaymentDelayed _, PaymentNoted _, Verdict _, PlaceOrder _ -> ignore();
                };
        };
    }

    private Decision<Order, Void> place(Purchase order, @Nullable String author, Instant now) {
        Progress start = Progress.start(now).with(History.NONE.withAuthor(1, author));
        if (order.isFree()) {
            return afterCreditCheck(order, start, now);
        }
        return publish(new AwaitingCredit(order, start, now.plus(deadlines.get().creditDeadline())), order.placed());
    }

    /** The order keeps its own list of approvers, so a later change of the setting does not affect it. */
    private Decision<Order, Void> afterCreditCheck(Purchase order, Progress progress, Instant now) {
        List<String> approvers = approvals.approvers();
        if (approvers.isEmpty()) {
            return proceed(order, progress, now);
        }
        Instant deadline = now.plus(approvals.approvalDeadline());
        return publish(new AwaitingApproval(order, progress, deadline, approvers), Events.approvalRequested(order));
    }

    /** Only the last grant changes the progress, because the customer sees nothing of the others. */
    private Decision<Order, Void> grant(AwaitingApproval it, String approver, Instant now) {
        var others =
                it.pending().stream().filter(name -> !name.equals(approver)).toList();
        return others.isEmpty()
                ? proceed(it.purchase(), it.progress().next(now), now)
                : Decision.become(new AwaitingApproval(it.purchase(), it.progress(), it.deadline(), others));
    }

    private static Decision<Order, Void> refuse(
            AwaitingApproval it, List<String> approvers, String code, @Nullable String sku, Instant now) {
        var refusal = new Order.Refusal(approvers, code);
        Progress progress = it.progress().next(now).with(it.history().withRefusedSku(sku));
        var cancelled = new Cancelled(
                it.purchase(), progress, refusal.reason(), it.outstandingIfCancelled(), null, null, refusal, null);
        return publish(cancelled, Events.cancelled(cancelled));
    }

    /** Confirms a free order, and requests the payment of any other. */
    private Decision<Order, Void> proceed(Purchase order, Progress progress, Instant now) {
        if (order.isFree()) {
            return confirm(order, progress);
        }
        Instant deadline = now.plus(deadlines.get().paymentDeadline());
        return publish(new AwaitingPayment(order, progress, deadline), Events.paymentRequested(order));
    }

    /** payment-service ends this wait itself, and gets another minute to report the result. */
    private Decision<Order, Void> waitLonger(AwaitingPayment it, PaymentDelayed news, Instant now) {
        return it.delay() != null && it.delay().sequence() >= news.delay().sequence()
                ? ignore()
                : Decision.become(new AwaitingPayment(
                        it.purchase(),
                        it.progress().noted(now),
                        Collections.max(List.of(
                                news.until().plus(Duration.ofMinutes(1)),
                                now.plus(deadlines.get().paymentDeadline()))),
                        news.delay()));
    }

    private static Decision<Order, Void> confirmPaid(AwaitingPayment it, PaymentCaptured answer, Instant now) {
        return confirm(it.purchase(), it.progress().next(now).with(it.history().withPaidWith(answer.paymentMethod())));
    }

    private static Decision<Order, Void> confirm(Purchase order, Progress progress) {
        var confirmed = new Confirmed(order, progress);
        return publish(confirmed, Events.confirmed(confirmed));
    }

    private static Decision<Order, Void> cancel(Order it, CancellationReason reason, Outstanding left, Instant now) {
        var cancelled =
                new Cancelled(it.purchase(), it.progress().next(now), reason, left, it.confirmedAt(), null, null, null);
        return publish(cancelled, Events.cancelled(cancelled));
    }

    /**
     * Publishes the cancellation again, which user-service always answers. payment-service answers it only once, but
     * repeats a refund or a decline in reply to a payment request, and by then it has received the cancellation.
     */
    private static Decision<Order, Void> resend(Cancelled it, Instant now) {
        var order = it.purchase();
        return switch (it.outstanding()) {
            case NOTHING -> nothingToResend(it);
            case RELEASE -> publish(it.again(now), Events.cancelled(it));
            case REFUND, RELEASE_AND_REFUND -> {
                var once = it.again(now);
                var twice = once.again(now);
                yield Decision.<Order, Void>become(twice)
                        .publish(Events.cancelled(it), once.progress().sequence(), now)
                        .publish(
                                Events.paymentRequested(order), twice.progress().sequence(), now);
            }
        };
    }

    private static Decision<Order, Void> republish(Order it, EarlierEvent earlier) {
        OrderEvent event = Events.again(it, earlier).orElse(null);
        return event == null
                ? ignore()
                : Decision.<Order, Void>become(it).publish(event, earlier.sequence(), earlier.at());
    }

    private static Decision<Order, Void> nothingToResend(Order it) {
        return Decision.reject("order %s is %s and is not waiting for a reply, so there is no request to resend"
                .formatted(it.id(), it.status()));
    }

    private static Decision<Order, Void> publish(Order next, Object event) {
        return Decision.<Order, Void>become(next)
                .publish(event, next.progress().sequence(), next.progress().updatedAt());
    }

    /** A repeated reply, or one that the order does not wait for, changes nothing. */
    private static Decision<Order, Void> note(Cancelled it, Outstanding left, Instant now) {
        return left == it.outstanding() ? ignore() : Decision.become(it.noted(left, now));
    }

    private static Decision<Order, Void> impossible(OrderInput answer, String because) {
        return Decision.reject(
                "%s for order %s was rejected: %s".formatted(Decision.describe(answer), answer.orderId(), because));
    }

    private static Decision<Order, Void> cancelWithoutCredit(AwaitingCredit it, CreditRefused answer, Instant now) {
        return switch (answer.reason()) {
            case UNKNOWN_USER -> cancel(it, CancellationReason.UNKNOWN_USER, NOTHING, now);
            case INSUFFICIENT_CREDIT -> cancel(it, CancellationReason.INSUFFICIENT_CREDIT, NOTHING, now);
            case CURRENCY_MISMATCH -> cancel(it, CancellationReason.CURRENCY_MISMATCH, NOTHING, now);
            // Any reason that this release could publish would be false. The deadline cancels the order.
            case UNRECOGNIZED -> impossible(answer, "its reason is unknown to this release; upgrade order-service");
        };
    }

    @Override
    public OrderInput toInput(Object event, long sequence) {
        return OrderInput.of(event, sequence);
    }

    @Override
    public OrderId key(OrderInput input) {
        return input.orderId();
    }
}
