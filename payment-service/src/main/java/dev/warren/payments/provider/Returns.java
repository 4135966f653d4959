package dev.warren.payments.provider;

import dev.warren.events.PaymentStep;
import dev.warren.payments.provider.Refund.RefundStatus;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.joda.money.Money;
import org.joda.money.MoneyUtils;
import org.jspecify.annotations.Nullable;

/** The ways by which the money of a capture goes back, oldest first. Immutable. */
public record Returns(List<Refund> refunds, List<Dispute> disputes) {
    public static final Returns NONE = new Returns(List.of(), List.of());

    /** What the provider has a name for counts more than what it seemed to refuse. */
    private static final Comparator<Refund> LATER_REFUND =
            Comparator.comparing((Refund it) -> it.reference() != null).thenComparing(Refund::status);

    /** Every part of a dispute can change in either direction, so the later reading counts. */
    private static final Comparator<Dispute> LATER_DISPUTE = Comparator.comparing(
                    Dispute::readAt, Comparator.nullsFirst(Comparator.<Instant>naturalOrder()))
            .thenComparing(Dispute::outcome, Comparator.nullsFirst(Comparator.reverseOrder()));

    public static Returns of(Refund refund) {
        return new Returns(List.of(refund), List.of());
    }

    /** With whatever the news add; news come late, twice and in any order. */
    public Returns with(Returns news) {
        var byKey = new LinkedHashMap<String, Refund>();
        Stream.concat(refunds.stream(), news.refunds.stream()).forEach(it -> byKey.merge(it.key(), it, Returns::later));
        var byReference = new LinkedHashMap<String, Dispute>();
        Stream.concat(disputes.stream(), news.disputes.stream())
                .forEach(it -> byReference.merge(
                        it.reference(), it, (known, next) -> LATER_DISPUTE.compare(known, next) > 0 ? known : next));
        return new Returns(List.copyOf(byKey.values()), List.copyOf(byReference.values()));
    }

    /** Why a refund is pending changes in either direction. It is polled, so a stale reason is corrected. */
    private static Refund later(Refund known, Refund next) {
        int order = LATER_REFUND.compare(known, next);
        return order < 0 || order == 0 && next.status() == RefundStatus.PENDING ? next : known;
    }

    /** The same, as read from the provider at that time. */
    public Returns readAt(@Nullable Instant time) {
        return new Returns(
                refunds, disputes.stream().map(it -> it.withReadAt(time)).toList());
    }

    public Optional<Refund> refund(String key) {
        return refunds.stream().filter(it -> it.key().equals(key)).findFirst();
    }

    public List<Refund> refunds(RefundStatus status) {
        return refunds.stream().filter(it -> it.status() == status).toList();
    }

    public boolean has(RefundStatus status) {
        return !refunds(status).isEmpty();
    }

    public boolean hasOpenDispute() {
        return disputes.stream().anyMatch(it -> it.outcome() == null);
    }

    /** Returns whether the provider refuses refunds until a dispute has ended. */
    public boolean blocksRefunds() {
        return disputes.stream().anyMatch(it -> it.outcome() == null && !it.refundable());
    }

    public List<Dispute> lostDisputes() {
        return disputes.stream()
                .filter(it -> it.outcome() == PaymentStep.Outcome.LOST)
                .toList();
    }

    /** Returns what lost disputes have taken of a capture, as far as refunds have not given it back. */
    public Money chargedBack(Money captured) {
        Money zero = Money.zero(captured.getCurrencyUnit());
        Money unrefunded = new Returns(refunds, List.of()).left(captured);
        return MoneyUtils.max(zero, unrefunded.minus(MoneyUtils.max(zero, left(captured))));
    }

    /** What the shop keeps of a capture; less than nothing if a refunded one was disputed all the same. */
    public Money left(Money captured) {
        return captured.minus(refunds.stream()
                        .filter(Refund::counts)
                        .map(Refund::amount)
                        .toList())
                .minus(lostDisputes().stream()
                        .map(it -> it.amount().isSameCurrency(captured) ? it.amount() : captured)
                        .toList());
    }
}
