package dev.warren.internal.declarations;

import dev.warren.internal.events.Subjects;
import dev.warren.internal.saga.OtherKeys;
import dev.warren.saga.SagaModel;
import dev.warren.saga.Step;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds where the events of a saga may have its key, if that is not where the saga looks. Thread-safe. */
final class SagaKeyFields implements OtherKeys {

    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+");
    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /**
     * @param source describes the value in an error message
     * @param takesNumbers an amount or a count often equals the number of some instance, which proves nothing
     * @param isLikely whether the names suggest that it is the key, and that the subject is not
     */
    private record Candidate(
            String source, Function<Object, @Nullable Object> reader, boolean takesNumbers, boolean isLikely) {}

    private final SagaModel<?> saga;
    private final Events events;
    private final List<Class<?>> matchedBySubject;
    private final Optional<SampleKey> sample;
    private final IdClasses idClasses;
    private final Map<Class<?>, List<Candidate>> candidates = new ConcurrentHashMap<>();

    SagaKeyFields(SagaModel<?> saga, Events events) {
        this.saga = saga;
        this.events = events;
        matchedBySubject = saga.consumed().stream()
                .filter(it ->
                        !saga.starts().containsKey(it) && !saga.correlations().containsKey(it))
                .toList();
        sample = matchedBySubject.isEmpty() && saga.correlations().isEmpty() ? Optional.empty() : SampleKey.of(saga);
        idClasses = IdClasses.in(List.of(saga.type()));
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
        if (sample.isPresent() && sample.get().differsFrom(subject)) {
            throw new IllegalArgumentException(
                    ("Saga %s would miss each %s, because its subject \"%s\" of type %s does not have the form of a key"
                                    + " such as %s. Add correlate(%2$s.class, …) with a function that returns the key in that"
                                    + " form")
                            .formatted(
                                    saga.name(),
                                    event,
                                    subject.name(),
                                    subject.type().getSimpleName(),
                                    sample.get().key()));
        }
        Optional<String> rival = new KeyNames(saga, events, sample).rivalOf(type, subject.name());
        if (rival.isPresent()) {
            throw new IllegalArgumentException(
                    ("Saga %s would find the instance for a %s by its subject \"%s\", but \"%s\" is named like the"
                                    + " saga's key. Add correlate(%2$s.class, %2$s::%4$s), or name the subject there"
                                    + " if it is the key")
                            .formatted(saga.name(), event, subject.name(), rival.get()));
        }
    }

    @Override
    public Optional<String> likelierThan(String key, Object event) {
        if (isReply(event.getClass())) {
            return Optional.empty();
        }
        boolean isImpossible = !canBeKey(key);
        Map<String, String> others = keysIn(event, it -> isImpossible || it.isLikely());
        return others.entrySet().stream()
                .filter(it -> !it.getKey().isBlank() && !it.getKey().equals(key) && canBeKey(it.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private boolean canBeKey(String text) {
        return sample.isEmpty() || sample.get().allows(text);
    }

    @Override
    public Map<String, String> possibleKeys(Object event) {
        return keysIn(event, it -> true);
    }

    private Map<String, String> keysIn(Object event, Predicate<Candidate> isWanted) {
        var keys = new LinkedHashMap<String, String>();
        for (Candidate candidate : candidates.computeIfAbsent(event.getClass(), this::candidatesIn)) {
            Object value = isWanted.test(candidate) ? candidate.reader().apply(event) : null;
            if (value == null || !IdClasses.isId(value.getClass())) {
                continue;
            }
            Object plain = Subjects.unwrapped(value);
            if (plain != null
                    && (candidate.takesNumbers()
                            || !NUMBER.matcher(plain.toString()).matches())) {
                keys.putIfAbsent(value.toString(), candidate.source());
                keys.putIfAbsent(plain.toString(), candidate.source());
                otherSpellings(plain.toString()).forEach(it -> keys.putIfAbsent(it, candidate.source()));
                idClasses.wrappersOf(plain).forEach(it -> keys.putIfAbsent(it.toString(), candidate.source()));
            }
        }
        return keys;
    }

    /** Swift and SQL Server write a UUID in upper case. Only a key that is a text can have that form. */
    private List<String> otherSpellings(String text) {
        if (!ID.matcher(text).matches()) {
            return List.of();
        }
        String lower = text.toLowerCase(Locale.ROOT);
        return sample.filter(it -> it.key() instanceof String).isPresent()
                ? List.of(lower, text.toUpperCase(Locale.ROOT))
                : List.of(lower);
    }

    private List<Candidate> candidatesIn(Class<?> type) {
        Function<Object, ?> correlation = saga.correlations().get(type);
        if (correlation != null) {
            return List.of(new Candidate("another form of its key", it -> correlation.apply(it), true, false));
        }
        if (!matchedBySubject.contains(type)) {
            return List.of();
        }
        String subject = events.definition(type)
                .subjectProperty()
                .map(Subjects.Property::name)
                .orElse("");
        var names = new KeyNames(saga, events, sample);
        var found = new ArrayList<Candidate>();
        for (Field field : KeyNames.idFields(type).toList()) {
            String name = field.getName();
            // If the subject is named like the key, a second id of that kind is another party, as in a transfer.
            if (name.equals(subject) || !names.isKey(subject)) {
                boolean isIdOrText = KeyNames.hasIdSuffix(name) || field.getType() == String.class;
                boolean isLikely = names.isReferenceBeside(subject, name);
                found.add(new Candidate(
                        "its field \"%s\"".formatted(name),
                        Subjects.named(type, name),
                        name.equals(subject)
                                || names.mentionsEntity(name)
                                || isLikely
                                || (isIdOrText && !names.mayBeKey(subject)),
                        isLikely));
            }
        }
        return found;
    }
}
