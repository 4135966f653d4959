package dev.warren.internal.declarations;

import dev.warren.internal.events.Subjects;
import dev.warren.saga.SagaModel;
import dev.warren.saga.Step;
import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds where the events of a saga may have its key, if that is not their subject. Thread-safe. */
final class SagaKeyFields {

    private static final Pattern ID_SUFFIX = Pattern.compile("(^id|^uuid|_id|_uuid|Id|ID|Uuid|UUID)$");
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+");

    /** @param takesNumbers an amount or a count often equals the number of some instance, which proves nothing */
    private record Candidate(String field, Function<Object, @Nullable Object> reader, boolean takesNumbers) {}

    private final SagaModel<?> saga;
    private final Events events;
    private final List<Class<?>> matchedBySubject;
    private final Optional<SampleKey> sample;
    private final Optional<String> keyField;
    private final IdClasses idClasses;
    private final Map<Class<?>, List<Candidate>> candidates = new ConcurrentHashMap<>();

    /** What the key identifies: {@code order} for the field {@code orderId}, and for {@code id} in {@code Order}. */
    private final String entity;

    SagaKeyFields(SagaModel<?> saga, Events events) {
        this.saga = saga;
        this.events = events;
        matchedBySubject = saga.consumed().stream()
                .filter(it ->
                        !saga.starts().containsKey(it) && !saga.correlations().containsKey(it))
                .toList();
        sample = matchedBySubject.isEmpty() ? Optional.empty() : SampleKey.of(saga);
        keyField = sample.flatMap(SampleKey::field);
        idClasses = IdClasses.in(List.of(saga.type()));
        entity = keyField.map(SagaKeyFields::entityOf)
                .filter(it -> !it.isEmpty())
                .orElse(entityOf(saga.type().getSimpleName()));
    }

    /** @throws IllegalArgumentException if the classes show that an event would miss its instance */
    void requireKeysAsSubjects() {
        for (Class<?> type : matchedBySubject) {
            EventDefinition event = events.definition(type);
            event.requireClearSubject("finds its saga by");
            // A reply names its command, which proves at its arrival whether it has the right key.
            if (!isReply(type)) {
                event.subjectProperty().ifPresent(subject -> requireKey(type, subject));
            }
        }
    }

    private boolean isReply(Class<?> type) {
        return saga.steps().stream()
                .filter(it -> it.action() != null)
                .flatMap(Step::replies)
                .anyMatch(type::equals);
    }

    private void requireKey(Class<?> type, Subjects.Property subject) {
        String event = type.getSimpleName();
        if (sample.filter(it -> it.differsFrom(subject.type())).isPresent()) {
            throw new IllegalArgumentException(
                    ("Saga %s would miss each %s, because its subject \"%s\" of type %s never has the text of the saga's"
                                    + " key. Add correlate(%2$s.class, …) with a function that returns the key")
                            .formatted(saga.name(), event, subject.name(), subject.type().getSimpleName()));
        }
        if (keyField.isEmpty() || entityOf(subject.name()).endsWith(entity)) {
            return;
        }
        // Beside a subject that is named like the key, a field without the suffix is rather a description.
        boolean needsSuffix = keyField.get().equals(subject.name());
        for (String field : idFields(type).toList()) {
            if (entityOf(field).equals(entity) && (!needsSuffix || ID_SUFFIX.matcher(field).find())) {
                throw new IllegalArgumentException(
                        ("Saga %s would find the instance for a %s by its subject \"%s\", but \"%s\" is named like the"
                                        + " saga's key. Add correlate(%2$s.class, %2$s::%4$s), or name the subject there"
                                        + " if it is the key")
                                .formatted(saga.name(), event, subject.name(), field));
            }
        }
    }

    /** Returns the texts in an event that could be a key of the saga, each with the name of its field. */
    Map<String, String> possibleKeys(Object event) {
        var keys = new LinkedHashMap<String, String>();
        for (Candidate candidate : candidates.computeIfAbsent(event.getClass(), this::candidatesIn)) {
            Object value = candidate.reader().apply(event);
            Object plain = Subjects.unwrapped(value);
            if (value != null
                    && plain != null
                    && (candidate.takesNumbers() || !NUMBER.matcher(plain.toString()).matches())) {
                Stream.concat(Stream.of(value, plain), idClasses.wrappersOf(plain).stream())
                        .forEach(it -> keys.putIfAbsent(it.toString(), candidate.field()));
            }
        }
        return keys;
    }

    /** If the subject is named like the key, a second id of that kind is another party, as in a transfer. */
    private List<Candidate> candidatesIn(Class<?> type) {
        if (!matchedBySubject.contains(type)) {
            return List.of();
        }
        String subject = events.definition(type)
                .subjectProperty()
                .map(Subjects.Property::name)
                .orElse("");
        boolean isNamedLikeKey = keyField.isPresent() && entityOf(subject).equals(entity);
        return idFields(type)
                .filter(it -> it.equals(subject) || !isNamedLikeKey)
                .map(it -> new Candidate(
                        it,
                        Subjects.named(type, it),
                        it.equals(subject) || entityOf(it).contains(entity)))
                .toList();
    }

    private static Stream<String> idFields(Class<?> type) {
        return Subjects.fields(type)
                .filter(it -> IdClasses.isId(it.getType()) && !Subjects.isOfJdk(it.getDeclaringClass()))
                .map(Field::getName);
    }

    private static String entityOf(String name) {
        return ID_SUFFIX.matcher(name).replaceFirst("").replace("_", "").toLowerCase(Locale.ROOT);
    }
}
