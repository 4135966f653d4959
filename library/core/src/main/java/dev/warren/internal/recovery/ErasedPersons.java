package dev.warren.internal.recovery;

import dev.warren.internal.amqp.Delivery;
import dev.warren.internal.events.ErasedTenants;
import dev.warren.internal.events.Erasures;
import dev.warren.internal.events.StoredMessage;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.support.Privacy;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Recognizes the events about erased persons. A restore undoes erasures too, so those in the journal count. */
final class ErasedPersons {
    private final Privacy privacy;
    private final Map<UUID, Instant> inJournal = new HashMap<>();
    private Map<UUID, Instant> inDatabase = Map.of();

    ErasedPersons(Privacy privacy) {
        this.privacy = privacy;
    }

    boolean arePossible() {
        return !privacy.erasedBy().isEmpty();
    }

    /** Call it for every entry before the first batch. */
    void readAhead(Delivery entry) {
        if (privacy.endsWith(entry.envelope().getRoutingKey())) {
            Instant time = Objects.requireNonNullElse(Candidate.statedTime(entry), Instant.MAX);
            String tenant = ErasedTenants.of(entry.properties());
            Candidate.subject(entry).stream()
                    .flatMap(it -> ErasedTenants.keysOfErasure(it, tenant).stream())
                    .forEach(it -> inJournal.merge(it, time, BinaryOperator.maxBy(Instant::compareTo)));
        }
    }

    /** Call it for each batch, before {@link #covers}. */
    void read(KnownEvents known, List<Candidate> events) throws SQLException {
        inDatabase =
                known.erased(events.stream().flatMap(it -> keys(it).stream()).toList());
    }

    private List<UUID> keys(Candidate event) {
        return person(event)
                .map(it -> ErasedTenants.keysOfMessage(
                        it, ErasedTenants.of(event.entry().properties())))
                .orElse(List.of());
    }

    boolean covers(Candidate event) {
        return (isErased(event, inDatabase) || isErased(event, inJournal)) && !isForSaga(event);
    }

    private boolean isForSaga(Candidate event) {
        Subscriber subscriber = event.subscriber();
        var message =
                new StoredMessage(event.entry().properties(), event.entry().body());
        return new Erasures(privacy).isForSaga(subscriber.handler(), subscriber.type(), message);
    }

    private boolean isErased(Candidate event, Map<UUID, Instant> erasures) {
        UUID person = person(event).orElse(null);
        Instant time = keys(event).stream()
                .flatMap(it -> Stream.ofNullable(erasures.get(it)))
                .max(Instant::compareTo)
                .orElse(null);
        return person != null
                && time != null
                && new Erasures(privacy)
                        .covers(
                                person,
                                time,
                                event.subscriber().type(),
                                WireProperties.write(event.entry().properties()),
                                event.entry().body());
    }

    private Optional<UUID> person(Candidate candidate) {
        String type = candidate.subscriber().type();
        return privacy.isImpersonal(type) || privacy.endsWith(type)
                ? Optional.empty()
                : Candidate.subject(candidate.entry());
    }
}
