package dev.warren.system.check;

import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Traffic.Poison;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Indexes the evidence for the rules: the events without poison messages, by id and by aggregate. */
final class Facts {

    /** The source of events. The noun is the first part of their types. */
    record Aggregate(String noun, UUID id) {
        @Override
        public String toString() {
            return noun + " " + id;
        }
    }

    final Evidence evidence;
    final List<Event> events;
    final Map<UUID, Event> byId = new HashMap<>();
    final Map<UUID, Order> orders = new HashMap<>();

    /** The events of each aggregate by sequence, in the types and reasons of this release. */
    final Map<Aggregate, List<Event>> histories = new HashMap<>();

    private final Map<UUID, List<Event>> payments = new HashMap<>();

    /** When each request was first made without being refused. */
    private final Map<Call.Request, Instant> requested = new HashMap<>();

    /** The requests to ship or fulfill each order that were not refused. */
    private final Map<UUID, List<Call>> shipping = new HashMap<>();

    /** The orders for which an operator requested a resend. */
    private final Set<UUID> resent = new HashSet<>();

    /** Orders with a return whose refund an operator may have chosen. */
    private final Set<UUID> withNamedRefund = new HashSet<>();

    Facts(Evidence evidence) {
        this.evidence = evidence;
        var poison = evidence.traffic().poison().stream()
                .map(Poison::messageId)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        events = poison.isEmpty()
                ? evidence.traffic().events()
                : evidence.traffic().events().stream()
                        .filter(event -> !poison.contains(event.id().toString()))
                        .toList();
        evidence.books().orders().forEach(order -> orders.put(order.id(), order));
        for (Event event : events) {
            byId.put(event.id(), event);
            if (event.order() != null && noun(event).equals("payment")) {
                payments.computeIfAbsent(event.order(), it -> new ArrayList<>()).add(event);
            }
            var aggregate = new Aggregate(noun(event), event.subject());
            boolean mayBeEarlier =
                    !evidence.limits().isOneRelease() && aggregate.noun().equals("order");
            histories
                    .computeIfAbsent(aggregate, it -> new ArrayList<>())
                    .add(mayBeEarlier ? EarlierEvents.upcast(event, orders.get(event.subject())) : event);
        }
        evidence.calls().stream().flatMap(List::stream).forEach(call -> {
            if (call.request() instanceof Call.Resend resend) {
                resent.add(resend.orderId());
            }
            if (!(call.outcome() instanceof Call.Fail)) {
                requested.merge(call.request(), call.askedAt(), BinaryOperator.minBy(Comparator.naturalOrder()));
                if (call.request() instanceof Call.Return it && it.namesRefund()) {
                    withNamedRefund.add(it.orderId());
                }
                if (call.request() instanceof Call.Shipping it) {
                    shipping.computeIfAbsent(it.orderId(), order -> new ArrayList<>())
                            .add(call);
                }
            }
        });
        histories.values().forEach(history -> history.sort(Comparator.comparingLong(Event::sequence)));
        payments.values().forEach(history -> history.sort(Comparator.comparingLong(Event::sequence)));
    }

    /** Without a record of the clients' requests, any return may have named its refund. */
    boolean mayHaveNamedRefund(UUID order) {
        return evidence.calls().isEmpty() || withNamedRefund.contains(order);
    }

    static String noun(Event event) {
        return event.type().substring(0, event.type().indexOf('.'));
    }

    /** Returns the events with which an order changed its state, without shipments, returns and addresses. */
    List<Event> transitionsOf(UUID order) {
        return historyOf(order).stream()
                .filter(event -> !SagaTable.BETWEEN.containsKey(event.kind()))
                .toList();
    }

    /** Returns the events of an order by sequence, without those that an operator had resent. */
    List<Event> historyOf(UUID order) {
        List<Event> all = histories.getOrDefault(new Aggregate("order", order), List.of());
        // Without a record of the clients' requests, any order may have been resent.
        if (evidence.calls().isPresent() && !resent.contains(order)) {
            return all;
        }
        var history = new ArrayList<Event>();
        var steps = new ArrayList<Event>();
        for (Event event : all) {
            if (SagaTable.BETWEEN.containsKey(event.kind())) {
                history.add(event);
            } else if (!SagaTable.isResent(event, steps)) {
                history.add(event);
                steps.add(event);
            }
        }
        return history;
    }

    /** Returns the lines of an order; none unless it was confirmed by a release that publishes its items. */
    List<Contents.Line> linesOf(UUID order) {
        return firstEvent(order, "order.confirmed")
                .map(it -> it.contentsOrNone().lines())
                .orElse(List.of());
    }

    /** Returns the order's first event of this type. */
    Optional<Event> firstEvent(UUID order, String type) {
        return historyOf(order).stream()
                .filter(event -> event.kind().equals(type))
                .findFirst();
    }

    /** Returns the events of an order's payment, by sequence. */
    List<Event> paymentOf(UUID order) {
        return payments.getOrDefault(order, List.of());
    }

    /** Returns when a client first made this request without being refused; empty if none did or nobody recorded it. */
    Optional<Instant> requestedAt(Call.Request request) {
        return Optional.ofNullable(requested.get(request));
    }

    /** Returns the start of the first request to ship an order that may still have been running at this time. */
    Optional<Instant> shippingRequestedAt(UUID order, Instant time) {
        return shipping.getOrDefault(order, List.of()).stream()
                .filter(it -> !(it.outcome() instanceof Call.Ok ok && ok.at().isBefore(time)))
                .map(Call::askedAt)
                .min(Comparator.naturalOrder());
    }

    /**
     * Whether the rules about money that goes back apply to an order. Earlier releases stored no time of confirmation,
     * and order-service is upgraded last.
     */
    boolean isOfThisRelease(Order order) {
        return evidence.limits().isOneRelease() || order.confirmedAt() != null;
    }

    /** Returns the events about the credit of an order. */
    Stream<Event> creditOf(UUID order) {
        return histories.getOrDefault(new Aggregate("user", order), List.of()).stream();
    }
}
