package dev.warren.internal.declarations;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.internal.codec.CheckedCodec;
import dev.warren.internal.codec.Encodings;
import dev.warren.internal.events.EventMessages;
import dev.warren.internal.events.Subjects;
import dev.warren.internal.publish.WireProperties;
import dev.warren.internal.support.Privacy;
import dev.warren.internal.support.Versions;
import dev.warren.saga.SagaModel;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells a person from other things with the same id, such as customer 42 from order 42.
 *
 * @param types the events whose subject is a person, without their versions
 * @param sagas those whose key is a person
 * @param namingPerson the sagas that use {@code erasedWith}
 */
public record ErasureScope(
        Set<String> types,
        Set<String> sagas,
        Map<String, SagaModel<?>> namingPerson,
        Reach reach,
        CheckedCodec codec,
        Events events,
        IdClasses idClasses)
        implements Privacy.Scope {

    /** What is about the person if it has the person's id. */
    public enum Reach {
        EVERYTHING,
        /** What is listed, and any message if the id turns out to be a UUID. */
        LISTED_OR_UUID,
        LISTED
    }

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
        if (type == null || !types.contains(Versions.unversioned(type))) {
            return Optional.empty();
        }
        try {
            Object event =
                    codec.read(json(properties, body), events.definition(type).type());
            return Optional.ofNullable(Subjects.unwrapped(subject(event))).map(Subjects::id);
        } catch (IOException | RuntimeException | StackOverflowError | LinkageError | AssertionError unreadable) {
            return Optional.empty();
        }
    }

    @Override
    public boolean includesMessage(UUID person, @Nullable String type, byte[] properties, byte[] body) {
        return reach == Reach.EVERYTHING
                || (reach == Reach.LISTED_OR_UUID && !Subjects.isDerived(person))
                || (type != null && types.contains(Versions.unversioned(type)));
    }

    /** Unlike a login or an address, a number or a UUID is not given out twice. */
    @Override
    public boolean isOfNewOwner(UUID person, Instant erasedAt, byte[] properties, byte[] body) {
        return reach != Reach.EVERYTHING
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
        if (reach == Reach.EVERYTHING || !Subjects.id(key).equals(person) || sagas.contains(saga)) {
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
     * An instance from before the saga used {@code erasedWith} has its key as its subject, so only its data can tell. If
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
