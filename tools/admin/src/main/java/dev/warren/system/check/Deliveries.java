package dev.warren.system.check;

import dev.warren.system.check.Evidence.Broker;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.check.Traffic.Parked;
import dev.warren.system.check.Traffic.Poison;
import dev.warren.system.check.Violation.Findings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Checks that each message was published, and handled exactly once. */
final class Deliveries {

    private Deliveries() {}

    /** Every outbox is empty (I10). */
    static void published(Facts facts, Findings found) {
        facts.evidence
                .traffic()
                .outboxes()
                .forEach((service, left) ->
                        left.forEach(id -> found.add("message", id, "published", "in the outbox of " + service)));
    }

    /** Every consumer of an event has handled or parked it (I10). */
    static void complete(Facts facts, Findings found) {
        var traffic = facts.evidence.traffic();
        var parked = traffic.parked().stream()
                .collect(Collectors.groupingBy(
                        Parked::service, Collectors.mapping(Parked::messageId, Collectors.toSet())));
        traffic.hears().forEach((service, consumed) -> {
            Set<UUID> inbox = traffic.inboxes().getOrDefault(service, Set.of());
            Set<String> given = parked.getOrDefault(service, Set.of());
            for (Event event : facts.events) {
                if (consumed.contains(event.type())
                        && !inbox.contains(event.id())
                        && !given.contains(event.id().toString())) {
                    found.add(
                            "%s of %s, sequence %s,".formatted(event.type(), event.subject(), event.sequence()),
                            event.id(),
                            "handled or parked by " + service,
                            "neither");
                }
            }
        });
    }

    private record Effect(UUID cause, String type, UUID subject) {}

    private record Version(String noun, UUID subject, long sequence) {}

    /** No message causes the same event twice, and no two events share a sequence number (I11). */
    static void once(Facts facts, Findings found) {
        Map<Effect, UUID> effects = new HashMap<>();
        Map<Version, UUID> versions = new HashMap<>();
        for (Event event : facts.byId.values()) {
            if (event.approver() != null) {
                // Each approver answers the same request, possibly more than once.
                continue;
            }
            UUID other = event.cause() == null
                    ? null
                    : effects.put(new Effect(event.cause(), event.type(), event.subject()), event.id());
            if (other != null) {
                found.add("effect of message", event.cause(), "one " + event.type(), other + " and " + event.id());
            }
            other = versions.put(new Version(Facts.noun(event), event.subject(), event.sequence()), event.id());
            if (other != null) {
                found.add(
                        "version %s of %s".formatted(event.sequence(), Facts.noun(event)),
                        event.subject(),
                        "one event",
                        other + " and " + event.id());
            }
        }
    }

    /** Every inbox entry belongs to a published event of a type that the service consumes (I11). */
    static void onlyPublishedHandled(Facts facts, Findings found) {
        var traffic = facts.evidence.traffic();
        traffic.inboxes().forEach((service, inbox) -> {
            Set<String> consumed = traffic.hears().getOrDefault(service, Set.of());
            for (UUID id : inbox) {
                Event event = facts.byId.get(id);
                if (event == null || !consumed.contains(event.type())) {
                    found.add(
                            "message in the inbox of " + service,
                            id,
                            "a published event of a type that the service consumes",
                            event == null ? "an event that was never published" : event.type());
                }
            }
        });
    }

    /** An order has at most one notification for each template (I11). */
    static void notifiedOnce(Facts facts, Findings found) {
        var notified = new HashSet<List<Object>>();
        facts.evidence.books().notifications().forEach(it -> {
            if (!notified.add(List.of(it.orderId(), it.template()))) {
                found.add(
                        "notification " + it.template() + " of order", it.orderId(), "one", "a duplicate, " + it.id());
            }
        });
    }

    /** The dead letters are exactly the injected poison messages (I12). */
    static void parkedIsPoison(Facts facts, Findings found) {
        var expected = new ArrayList<>(facts.evidence.traffic().poison());
        var unmatched = new ArrayList<Parked>();
        for (Parked parked : sorted(facts.evidence.traffic().parked())) {
            if (!expected.remove(new Poison(parked.service(), parked.messageId()))) {
                unmatched.add(parked);
            }
        }
        // A message without an id got one when it was parked.
        for (Parked parked : unmatched) {
            boolean isEvent = parked.messageId() != null
                    && facts.byId.keySet().stream().anyMatch(id -> id.toString().equals(parked.messageId()));
            if (isEvent || !expected.remove(new Poison(parked.service(), null))) {
                found.add(
                        "message", parked.messageId(), "handled by " + parked.service(), "parked: " + parked.reason());
            }
        }
        expected.forEach(poison -> found.add(
                "injected poison message",
                poison.messageId(),
                "parked by " + poison.service(),
                "not among its dead letters"));
    }

    private static List<Parked> sorted(List<Parked> parked) {
        return parked.stream()
                .sorted(Comparator.comparing(it -> Objects.requireNonNullElse(it.messageId(), "")))
                .toList();
    }

    /** Every queue is empty, and every binding exists (I12). */
    static void brokerIsIdle(Facts facts, Findings found) {
        Broker broker = facts.evidence.broker().orElseThrow();
        for (Broker.Queue queue : broker.queues()) {
            if (queue.ready() != 0 || queue.unacknowledged() != 0) {
                found.add(
                        "queue",
                        queue.name(),
                        "empty",
                        "%s ready, %s unacknowledged".formatted(queue.ready(), queue.unacknowledged()));
            }
        }
        for (Broker.Binding binding : broker.catalogue()) {
            if (!broker.bindings().contains(binding)) {
                found.add("binding of " + binding.queue(), binding.routingKey(), "on " + binding.exchange(), "missing");
            }
        }
    }
}
