package dev.warren;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.warren.messaging.Privacy;
import dev.warren.messaging.broker.Headers;
import dev.warren.messaging.encoding.Encodings;
import dev.warren.messaging.events.EventMessages;
import dev.warren.messaging.events.Subjects;
import dev.warren.messaging.handlers.Invocation;
import dev.warren.messaging.outbox.WireProperties;
import dev.warren.saga.SagaModel;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a person from other things with the same id, such as customer 42 from order 42.
 *
 * @param types the events whose subject is a person, without their versions
 * @param sagas those whose key is a person
 * @param namingPerson the sagas that use {@code erasedWith}
 * @param isComplete whether nothing else is about a person; otherwise an id that is not a number counts everywhere
 */
record ErasureScope(
        Set<String> types,
        Set<String> sagas,
        Map<String, SagaModel<?>> namingPerson,
        boolean isComplete,
        EventCodec codec,
        Subject subject)
        implements Privacy.Scope {

    /**
     * @param of reads the subject of an erasing event
     * @param isText whether its type is not {@code UUID}, so that the lists also limit a UUID that it holds
     */
    record Subject(Function<Object, @Nullable Object> of, boolean isText) {}

    private static final Logger log = LoggerFactory.getLogger(ErasureScope.class);
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+");
    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern VERSION = Pattern.compile("\\.v[0-9]+$");

    static String unversioned(String type) {
        return VERSION.matcher(type).replaceFirst("");
    }

    /** A publisher sends a UUID as it is, and any other value as the hash of its text. */
    @Override
    public Set<UUID> aliases(Object erasingEvent) {
        Object given = subject.of().apply(erasingEvent);
        Object value = Subjects.unwrapped(given);
        if (value == null) {
            return Set.of();
        }
        var ids = new HashSet<>(Set.of(Subjects.id(value)));
        if (ID.matcher(String.valueOf(value)).matches()) {
            ids.add(UUID.fromString(String.valueOf(value)));
        }
        ids.remove(Subjects.id(given));
        return ids;
    }

    /**
     * Dead letters are found by the subject that their publisher has sent, or by a UUID in their content. The sent
     * subject of the erasing event cannot be erased instead, because it may be another property, such as a tenant.
     */
    static void warnOfOtherSubject(Invocation erasing, Set<UUID> erased) {
        String sent = Headers.text(erasing.delivery().properties(), "cloudEvents:subject");
        if (sent != null
                && erased.stream().allMatch(Subjects::isDerived)
                && !erased.contains(ID.matcher(sent).matches() ? UUID.fromString(sent) : Subjects.id(sent))) {
            log.warn(
                    "The erasure {} of type {} may miss dead letters, because its publisher has sent another subject than"
                            + " this service reads. In the publisher, make the person's id the subject, with a toString()"
                            + " that returns the id alone. Search the dead letters for this person, and discard them",
                    erasing.messageId(),
                    erasing.message().type());
        }
    }

    @Override
    public boolean includesMessage(UUID person, @Nullable String type, byte[] properties, byte[] body) {
        if ((!Subjects.isDerived(person) && !subject.isText()) || (type != null && types.contains(unversioned(type)))) {
            return true;
        }
        return !isComplete && (!Subjects.isDerived(person) || !hasForm(NUMBER, person, properties, body));
    }

    /** Unlike a login or an address, a number or a UUID is not given out twice. */
    @Override
    public boolean isOfNewOwner(UUID person, Instant erasedAt, byte[] properties, byte[] body) {
        return Subjects.isDerived(person)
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
        byte[] json = Encodings.asJson(WireProperties.read(properties), body).orElse(body);
        return form.matcher(new String(json, ISO_8859_1))
                .results()
                .anyMatch(it -> Subjects.id(it.group()).equals(person));
    }

    @Override
    public boolean includesSaga(UUID person, String saga, String key, @Nullable String data) {
        if (!Subjects.id(key).equals(person) || sagas.contains(saga)) {
            return true;
        }
        SagaModel<?> model = namingPerson.get(saga);
        return model == null ? !isComplete && !NUMBER.matcher(key).matches() : names(model, data, person);
    }

    @Override
    public boolean includesAudit(UUID person, String saga, String key) {
        return namingPerson.containsKey(saga) || includesSaga(person, saga, key, null);
    }

    /** An instance from before the saga used {@code erasedWith} has its key as its subject, so only its data can tell. */
    private <T> boolean names(SagaModel<T> saga, @Nullable String data, UUID person) {
        try {
            return data != null
                    && Subjects.id(saga.person().apply(codec.read(data.getBytes(UTF_8), saga.type())))
                            .equals(person);
        } catch (IOException | RuntimeException e) {
            log.warn(
                    "An instance of saga {} has an erased id as its key, but its person cannot be read ({}). It is kept"
                            + " until its retention ends; delete it if it belongs to that person",
                    saga.name(),
                    e.getClass().getName());
            return false;
        }
    }
}
