package dev.warren.internal.declarations;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.Encodings;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.StoredMessage;
import dev.warren.internal.events.Subjects;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.support.Privacy;
import dev.warren.internal.support.Versions;
import dev.warren.saga.SagaModel;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Distinguishes a person's events and sagas from those that share the id or only mention it, such as customer 42 from order 42.
 *
 * @param types the listed events, without their versions
 * @param unlisted the service's other events, without their versions; empty if there is no list
 * @param sagas those whose key is a person
 * @param namingPerson the sagas that use {@code erasedWith}
 * @param sagaEvents by the name of each saga's handler
 * @param deciders the names of the handlers of the sagas without steps
 * @param published the events that the service publishes, without their versions
 */
public record ErasureScope(
        Set<String> types,
        Set<String> unlisted,
        Set<String> sagas,
        Map<String, SagaModel<?>> namingPerson,
        Map<String, SagaEvents> sagaEvents,
        Set<String> deciders,
        Set<String> published,
        Reach reach,
        CheckedCodec codec,
        Events events,
        IdClasses idClasses)
        implements Privacy.Scope {

    /** Whether the person's id identifies the person where no list says so. */
    public enum Reach {
        /** The id is a UUID, which nothing else has. */
        UNIQUE,
        /** The id may turn out to be a UUID. */
        LISTED_OR_UUID,
        LISTED
    }

    /** The types that start a saga, and those that it receives for an instance that exists. */
    public record SagaEvents(Set<String> starting, Set<String> continuing) {}

    private static final Logger log = LoggerFactory.getLogger(ErasureScope.class);

    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+");
    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** A publisher sends a UUID as it is, and any other value as the hash of its text. */
    @Override
    public Set<UUID> aliases(Object erasingEvent) {
        Object given = subject(erasingEvent);
        Object value = Subjects.unwrapped(given);
        if (value == null) {
            return Set.of();
        }
        var ids = idClasses.idsOf(value);
        ids.add(Subjects.id(value));
        if (ID.matcher(String.valueOf(value)).matches()) {
            ids.add(UUID.fromString(String.valueOf(value)));
        }
        ids.remove(Subjects.id(given));
        return ids;
    }

    private @Nullable Object subject(Object event) {
        return events.definition(event.getClass()).subject().apply(event);
    }

    @Override
    public Set<String> listedTypes() {
        return events.definitions().stream()
                .map(EventDefinition::name)
                .filter(it -> types.contains(Versions.unversioned(it)))
                .collect(Collectors.toSet());
    }

    @Override
    public Optional<UUID> person(@Nullable String type, byte[] properties, byte[] body) {
        return isListed(type) ? readSubject(type, StoredMessage.of(properties, body)) : Optional.empty();
    }

    private boolean isListed(@Nullable String type) {
        return type != null && types.contains(Versions.unversioned(type));
    }

    private Optional<UUID> readSubject(@Nullable String type, StoredMessage message) {
        if (type == null) {
            return Optional.empty();
        }
        try {
            Object event = codec.read(message.data(), events.definition(type).type());
            return Optional.ofNullable(Subjects.unwrapped(subject(event))).map(Subjects::id);
        } catch (IOException | RuntimeException | StackOverflowError | LinkageError | AssertionError unreadable) {
            return Optional.empty();
        }
    }

    @Override
    public boolean mayInclude(String type) {
        return isListed(type) || (reach != Reach.LISTED && !unlisted.contains(Versions.unversioned(type)));
    }

    @Override
    public boolean includesMessage(UUID person, @Nullable String type, byte[] properties, byte[] body) {
        if (isListed(type)) {
            return true;
        }
        boolean isUnique = reach == Reach.UNIQUE || (reach == Reach.LISTED_OR_UUID && !Subjects.isDerived(person));
        if (!isUnique) {
            return false;
        }
        var message = StoredMessage.of(properties, body);
        var subjects = new HashSet<UUID>(message.subjects());
        readSubject(type, message).ifPresent(subjects::add);
        boolean isSubject = Subjects.idsOf(person).stream().anyMatch(subjects::contains);
        if (type != null && !mayInclude(type)) {
            if (isSubject) {
                warnOfKept(type, message, "its class is not listed");
            }
            return false;
        }
        // There is no list, or the service has no class for the type.
        if (isSubject || (subjects.isEmpty() && message.idsInData().equals(Set.of(person)))) {
            return true;
        }
        warnOfKept(type, message, "it may be about another person");
        return false;
    }

    private static void warnOfKept(@Nullable String type, StoredMessage message, String reason) {
        log.warn(
                "Message {} {} names an erased person, but is kept because {}. If such events must be erased, pass"
                        + " their class to erasesSubjectOn(…)",
                type,
                message.properties().getMessageId(),
                reason);
    }

    @Override
    public boolean continuesSaga(String handler, String type) {
        SagaEvents saga = sagaEvents.get(handler);
        return saga != null && saga.continuing().contains(type);
    }

    @Override
    public boolean isDecider(String handler) {
        return deciders.contains(handler);
    }

    @Override
    public boolean publishes(String event) {
        return published.contains(event);
    }

    @Override
    public boolean startsSaga(String handler, String type) {
        SagaEvents saga = sagaEvents.get(handler);
        return saga != null && saga.starting().contains(type) && !continuesSaga(handler, type);
    }

    /** Unlike a login or an address, a number or a UUID is not given out twice. */
    @Override
    public boolean isOfNewOwner(UUID person, Instant erasedAt, byte[] properties, byte[] body) {
        return reach != Reach.UNIQUE
                && Subjects.isDerived(person)
                && publishedAt(properties, body).isAfter(erasedAt)
                && !hasForm(NUMBER, person, properties, body)
                && !hasForm(ID, person, properties, body);
    }

    /** A delayed event states when it is due, but its id has the time of its publication. */
    private static Instant publishedAt(byte[] properties, byte[] body) {
        try {
            var event = EventMessages.event(WireProperties.read(properties), body);
            Instant stated =
                    event.getTime() == null ? Instant.MIN : event.getTime().toInstant();
            UUID id = ID.matcher(event.getId()).matches() ? UUID.fromString(event.getId()) : null;
            Instant created =
                    id != null && id.version() == 7 ? Instant.ofEpochMilli(id.getMostSignificantBits() >>> 16) : stated;
            return Duration.between(created, stated).toSeconds() > 0 ? created : stated;
        } catch (RuntimeException statesNoTime) {
            return Instant.MIN;
        }
    }

    /** Only the hash of an erased id is stored, but a message about it has its text. */
    private static boolean hasForm(Pattern form, UUID person, byte[] properties, byte[] body) {
        return form.matcher(new String(json(properties, body), ISO_8859_1))
                .results()
                .anyMatch(it -> Subjects.id(it.group()).equals(person));
    }

    private static byte[] json(byte[] properties, byte[] body) {
        return Encodings.asJson(WireProperties.read(properties), body).orElse(body);
    }

    @Override
    public boolean includesSaga(UUID person, String saga, String key, @Nullable String data) {
        if (reach == Reach.UNIQUE || !Subjects.id(key).equals(person) || sagas.contains(saga)) {
            return true;
        }
        SagaModel<?> model = namingPerson.get(saga);
        return model != null && data != null && names(model, data, person);
    }

    @Override
    public boolean includesAudit(UUID person, String saga, String key) {
        return namingPerson.containsKey(saga) || includesSaga(person, saga, key, null);
    }

    /**
     * An instance from before the saga used {@code erasedWith} has its key as its subject, so only its data decides. If
     * that is unreadable, the id counts, as it does in an unreadable message.
     */
    private <T> boolean names(SagaModel<T> saga, String data, UUID person) {
        T read;
        try {
            read = saga.type().cast(codec.read(data.getBytes(UTF_8), saga.type()));
        } catch (IOException | RuntimeException unreadable) {
            return true;
        }
        try {
            return Subjects.id(saga.person().apply(read)).equals(person);
        } catch (RuntimeException namesNobody) {
            return false;
        }
    }
}
