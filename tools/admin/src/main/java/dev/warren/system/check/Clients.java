package dev.warren.system.check;

import dev.warren.system.check.Call.Cancel;
import dev.warren.system.check.Call.Fail;
import dev.warren.system.check.Call.Look;
import dev.warren.system.check.Call.Ok;
import dev.warren.system.check.Call.Place;
import dev.warren.system.check.Call.Resend;
import dev.warren.system.check.Call.Unknown;
import dev.warren.system.check.Ledger.Order;
import dev.warren.system.check.Violation.Findings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Compares the responses that the clients received with the stored orders. */
final class Clients {

    private record Key(UUID userId, String key) {
        @Override
        public String toString() {
            return key + " of user " + userId;
        }
    }

    private record Watched(String client, UUID order) {}

    /** The shipments or the returns of an order, by the kind of their event. */
    private record Amendments(UUID order, String kind) {}

    private Clients() {}

    /** Every successful response matches the stored order, and retries with a key end in a definite response (I1). */
    static void responsesMatch(Facts facts, Findings found) {
        for (Call call : facts.evidence.calls().orElseThrow()) {
            if (call.outcome() instanceof Ok ok) {
                Order order = facts.orders.get(ok.orderId());
                if (order == null) {
                    found.add("order", ok.orderId(), "to exist (returned by call " + call.number() + ")", "missing");
                } else {
                    holds(call, order, found);
                }
            }
        }
        placesByKey(facts).forEach((key, places) -> {
            if (places.getLast().outcome() instanceof Unknown unknown
                    && places.stream().noneMatch(place -> place.outcome() instanceof Ok)) {
                found.add("idempotency key", key, "a definite response after retries", unknown.why());
            }
        });
    }

    private static void holds(Call call, Order order, Findings found) {
        switch (call.request()) {
            case Place place -> {
                found.equal("user of order", order.id(), place.userId(), order.userId());
                found.equal("total of order", order.id(), place.total(), order.total());
                found.equal("idempotency key of order", order.id(), place.key(), order.key());
            }
            case Cancel cancel ->
                found.equal("status after an accepted cancellation of order", order.id(), "CANCELLED", order.status());
            case Call.CancelOwn cancel ->
                found.equal("status after an accepted cancellation of order", order.id(), "CANCELLED", order.status());
            case Call.Shipping it ->
                found.equal("id in the fulfill response for order", it.orderId(), it.orderId(), order.id());
            case Call.Return it -> found.equal("id in the response for order", it.orderId(), it.orderId(), order.id());
            case Call.Correct it -> found.equal("id in the response for order", it.orderId(), it.orderId(), order.id());
            case Look look -> found.equal("id in the response for order", look.orderId(), look.orderId(), order.id());
            case Resend resend ->
                found.equal("id in the resend response for order", resend.orderId(), resend.orderId(), order.id());
        }
    }

    /** No two orders share an id, or a user and an idempotency key (I2). */
    static void oneOrderPerKey(Facts facts, Findings found) {
        var ids = new HashSet<UUID>();
        var keys = new HashMap<Key, UUID>();
        for (Order order : facts.evidence.books().orders()) {
            if (!ids.add(order.id())) {
                found.add("order", order.id(), "a unique id", "a duplicate");
            } else if (order.key() != null) {
                UUID other = keys.put(new Key(order.userId(), order.key()), order.id());
                if (other != null) {
                    found.add("idempotency key", new Key(order.userId(), order.key()), other, order.id());
                }
            }
        }
    }

    /** Every order was requested by a client, and all responses for one key name the same order (I2). */
    static void requestedByClients(Facts facts, Findings found) {
        Map<Key, List<Call>> keyed = placesByKey(facts);
        keyed.forEach((key, places) -> {
            var answered = new HashSet<UUID>();
            places.forEach(place -> {
                if (place.outcome() instanceof Ok ok) {
                    answered.add(ok.orderId());
                }
            });
            if (answered.size() > 1) {
                found.add("idempotency key", key, "the same order in every response", answered);
            }
        });
        Set<UUID> named = new HashSet<>();
        Map<Place, Integer> unanswered = new HashMap<>();
        for (Call call : facts.evidence.calls().orElseThrow()) {
            if (call.outcome() instanceof Ok ok) {
                named.add(ok.orderId());
            } else if (call.request() instanceof Place place
                    && place.key() == null
                    && call.outcome() instanceof Unknown) {
                unanswered.merge(place, 1, Integer::sum);
            }
        }
        for (Order order : facts.evidence.books().orders()) {
            boolean asked = order.key() == null
                    ? named.contains(order.id())
                            || unanswered.merge(new Place(order.userId(), null, order.total()), -1, Integer::sum) >= 0
                    : keyed.getOrDefault(new Key(order.userId(), order.key()), List.of()).stream()
                            .anyMatch(place -> !(place.outcome() instanceof Fail));
            if (!asked) {
                found.add(
                        "order",
                        order.id(),
                        "an order that a client requested",
                        "an unrequested order of user " + order.userId());
            }
        }
    }

    /**
     * Each key of a shipment or a return takes effect once (I2). No event has the key, so only the counts are compared.
     */
    static void oneAmendmentPerKey(Facts facts, Findings found) {
        Map<Amendments, Set<Call.Request>> accepted = new HashMap<>();
        Map<Amendments, Set<Call.Request>> possible = new HashMap<>();
        for (Call call : facts.evidence.calls().orElseThrow()) {
            Amendments amendments = switch (call.request()) {
                case Call.Ship it -> new Amendments(it.orderId(), SagaTable.SHIPPED);
                case Call.Return it -> new Amendments(it.orderId(), SagaTable.RETURNED);
                default -> null;
            };
            if (amendments != null && !(call.outcome() instanceof Fail)) {
                possible.computeIfAbsent(amendments, it -> new HashSet<>()).add(call.request());
                if (call.outcome() instanceof Ok) {
                    accepted.computeIfAbsent(amendments, it -> new HashSet<>()).add(call.request());
                }
            }
        }
        for (UUID order : facts.orders.keySet()) {
            for (String kind : List.of(SagaTable.SHIPPED, SagaTable.RETURNED)) {
                var amendments = new Amendments(order, kind);
                int least = accepted.getOrDefault(amendments, Set.of()).size();
                int most = possible.getOrDefault(amendments, Set.of()).size();
                long events = facts.historyOf(order).stream()
                        .filter(it -> it.kind().equals(kind))
                        .count();
                if (events < least || events > most) {
                    found.add(
                            "number of %s events of order".formatted(kind),
                            order,
                            "%s to %s, one for each idempotency key".formatted(least, most),
                            events);
                }
            }
        }
    }

    /** A client never sees an order return to an earlier state (I14). */
    static void neverBackwards(Facts facts, Findings found) {
        var last = new HashMap<Watched, Ok>();
        for (Call call : facts.evidence.calls().orElseThrow()) {
            if (call.outcome() instanceof Ok now) {
                Ok before = last.put(new Watched(call.client(), now.orderId()), now);
                if (before != null && isBackwards(before, now)) {
                    found.add(
                            "order",
                            now.orderId(),
                            "no state earlier than %s for client %s".formatted(shown(before), call.client()),
                            "%s at %s".formatted(shown(now), now.at()));
                }
            }
        }
    }

    private static boolean isBackwards(Ok before, Ok now) {
        int from = SagaTable.STATUSES.indexOf(before.status());
        int to = SagaTable.STATUSES.indexOf(now.status());
        return to < from || to == from && before.settled() && !now.settled();
    }

    private static String shown(Ok order) {
        return order.status() + (order.settled() ? ", settled" : ", not settled");
    }

    private static Map<Key, List<Call>> placesByKey(Facts facts) {
        var places = new LinkedHashMap<Key, List<Call>>();
        for (Call call : facts.evidence.calls().orElseThrow()) {
            if (call.request() instanceof Place place && place.key() != null) {
                places.computeIfAbsent(new Key(place.userId(), place.key()), it -> new ArrayList<>())
                        .add(call);
            }
        }
        return places;
    }
}
