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

/** Evidence with its most asked questions answered once: what is an event and not poison, and what one aggregate has said. */
final class Facts {

    /** Whoever speaks: the noun of its types, and its id. */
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

    /** What each aggregate has said, by sequence, in the types and reasons of this release. */
    final Map<Aggregate, List<Event>> lives = new HashMap<>();

    private final Map<UUID, List<Event>> payments = new HashMap<>();

    /** When each request was first made without being refused. */
    private final Map<Call.Request, Instant> requested = new HashMap<>();

    /** Orders whose operators had them say their request again. */
    private final Set<UUID> resent = new HashSet<>();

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
            lives.computeIfAbsent(aggregate, it -> new ArrayList<>())
                    .add(mayBeEarlier ? EarlierEvents.upcast(event, orders.get(event.subject())) : event);
        }
        evidence.calls().stream().flatMap(List::stream).forEach(call -> {
            if (call.request() instanceof Call.Resend resend) {
                resent.add(resend.orderId());
            }
            if (!(call.outcome() instanceof Call.Fail)) {
                requested.merge(call.request(), call.askedAt(), BinaryOperator.minBy(Comparator.naturalOrder()));
            }
        });
        lives.values().forEach(life -> life.sort(Comparator.comparingLong(Event::sequence)));
        payments.values().forEach(life -> life.sort(Comparator.comparingLong(Event::sequence)));
    }

    static String noun(Event event) {
        return event.type().substring(0, event.type().indexOf('.'));
    }

    /** What an order has said, step by step; what it only said again at an operator's wish is no step. */
    List<Event> lifeOf(UUID order) {
        return stepsOf(new Aggregate("order", order));
    }

    /** The same of any aggregate; only orders have operators who wish so. */
    List<Event> stepsOf(Aggregate aggregate) {
        List<Event> life = lives.getOrDefault(aggregate, List.of());
        // Without a record of the clients' requests, any order may have been resent.
        boolean mayBeResent = evidence.calls().isEmpty() || resent.contains(aggregate.id());
        if (!mayBeResent || !aggregate.noun().equals("order")) {
            return life;
        }
        var steps = new ArrayList<Event>();
        for (Event event : life) {
            if (!SagaTable.isResent(event, steps)) {
                steps.add(event);
            }
        }
        return steps;
    }

    /** When, or whether, the order said so. */
    Optional<Event> said(UUID order, String type) {
        return lifeOf(order).stream().filter(event -> event.kind().equals(type)).findFirst();
    }

    /** Returns the events of an order's payment, by sequence. */
    List<Event> paymentOf(UUID order) {
        return payments.getOrDefault(order, List.of());
    }

    /** Returns when a client first made this request without being refused; empty if none did or nobody recorded it. */
    Optional<Instant> requestedAt(Call.Request request) {
        return Optional.ofNullable(requested.get(request));
    }

    /**
     * Whether the rules about money that goes back apply to an order. Earlier releases stored no time of confirmation,
     * and order-service is upgraded last.
     */
    boolean isOfThisRelease(Order order) {
        return evidence.limits().isOneRelease() || order.confirmedAt() != null;
    }

    /** Everything that was said about the credit of an order. */
    Stream<Event> creditOf(UUID order) {
        return lives.getOrDefault(new Aggregate("user", order), List.of()).stream();
    }
}
