package dev.warren.system.check.collect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rabbitmq.client.AMQP.BasicProperties;
import dev.warren.events.ApprovalEvent;
import dev.warren.events.EventType;
import dev.warren.events.InvalidEventException;
import dev.warren.events.ShopEvents;
import dev.warren.local.errors.LocalException;
import dev.warren.system.check.Amount;
import dev.warren.system.check.Contents;
import dev.warren.system.check.Traffic.Event;
import dev.warren.system.replay.JournalSource;
import dev.warren.system.replay.StoredMessage;
import dev.warren.system.topology.ApprovalAnswers;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the journal, which has every published event except those with personal data. */
final class Journal {

    private static final ObjectMapper JSON = new ObjectMapper();

    private Journal() {}

    /**
     * Reads the events since {@code from}, and possibly some earlier ones. Unreadable messages are left out, because no
     * service could have handled them.
     *
     * @throws LocalException {@code JOURNAL_UNREADABLE} if it cannot be read, or not from its beginning
     */
    static List<Event> read(LiveSystem system, Instant from) {
        var events = new LinkedHashMap<UUID, Event>();
        // A relay publishes an unconfirmed event again. The first copy counts.
        Optional<Instant> completeSince = each(system, from, event -> events.putIfAbsent(event.id(), event));
        if (completeSince.isPresent()) {
            throw new LocalException(
                    "JOURNAL_UNREADABLE",
                    "the journal has no events from before %s, but the check needs all events"
                            .formatted(completeSince.get()));
        }
        return new ArrayList<>(events.values());
    }

    /**
     * Streams the events, so duplicates are not removed.
     *
     * @param consumer is called by one other thread, and has returned for the last time when this method does
     * @return the time since which the journal is complete; empty if it has dropped nothing
     */
    static Optional<Instant> each(LiveSystem system, Instant from, Consumer<Event> consumer) {
        var journal = new JournalSource(system.administrator(), from);
        try {
            journal.each(message -> event(message, system).ifPresent(consumer));
            return journal.completeSince();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LocalException("INTERRUPTED", "interrupted while reading the journal", e);
        }
    }

    /** Returns empty if the message is not a readable event. */
    private static Optional<Event> event(StoredMessage message, LiveSystem system) {
        BasicProperties properties = message.properties();
        try {
            byte[] body = message.inJson().body();
            JsonNode data = JSON.readTree(body);
            String type = message.attribute("type").orElse("");
            String id = message.attribute("id").orElse("");
            boolean isForged = !id.equals(properties.getMessageId()) || !type.equals(properties.getType());
            Optional<EventType> known = ShopEvents.find(type);
            if (known.isEmpty()
                    && system.participants().stream()
                            .anyMatch(it -> it.consumes().contains(type))) {
                return Optional.of(Event.ofAddedService(UUID.fromString(id), type));
            }
            if (isForged || known.isEmpty()) {
                return Optional.empty();
            }
            UUID subject = UUID.fromString(message.attribute("subject").orElse(""));
            Instant time = Instant.parse(message.attribute("time").orElse(""));
            if (ApprovalAnswers.TYPES.contains(type)) {
                String code = ShopEvents.isA(type, ApprovalEvent.ApprovalRefused.class)
                        ? data.path("code").asText()
                        : null;
                return Optional.of(Event.ofApprover(
                        UUID.fromString(id),
                        type,
                        subject,
                        time,
                        data.path("approver").asText(),
                        code));
            }
            String order = properties.getCorrelationId();
            String cause = message.attribute("causationid").orElse("");
            return Optional.of(new Event(
                    UUID.fromString(id),
                    ShopEvents.newest(known.get()).name(),
                    subject,
                    Long.parseLong(message.attribute("sequence").orElse("")),
                    time,
                    order == null ? null : UUID.fromString(order),
                    cause.isEmpty() ? null : UUID.fromString(cause),
                    data.path("waived").asBoolean() ? null : amount(data),
                    reason(data),
                    null,
                    data.path("byStaff").asBoolean(),
                    data.path("abandoned").asBoolean(),
                    contents(type, data, body)));
        } catch (IOException | IllegalArgumentException | DateTimeException | ArithmeticException e) {
            return Optional.empty();
        }
    }

    /** The other rules also judge an event that is not valid, because a service has published or parked it. */
    private static @Nullable Contents contents(String type, JsonNode data, byte[] body) {
        if (!type.startsWith("order.confirmed.") && !data.has("units") && !data.has("shipment")) {
            return null;
        }
        try {
            return EventContents.of(ShopEvents.read(type, body));
        } catch (InvalidEventException e) {
            return null;
        }
    }

    private static @Nullable String reason(JsonNode data) {
        for (String field : List.of("reason", "action", "outcome")) {
            if (data.hasNonNull(field)) {
                return data.get(field).asText().intern();
            }
        }
        return null;
    }

    /** In an approval request that has an {@code orderTotal}, {@code total} is only the sum of the goods. */
    private static @Nullable Amount amount(JsonNode data) {
        for (String field : List.of("orderTotal", "total", "amount", "creditLimit")) {
            JsonNode money = data.path(field);
            if (money.isObject()) {
                String currency = money.path("currency").asText().intern();
                int digits = Currency.getInstance(currency).getDefaultFractionDigits();
                return new Amount(
                        new BigDecimal(money.path("amount").asText())
                                .movePointRight(digits)
                                .longValueExact(),
                        currency);
            }
        }
        return null;
    }
}
