package dev.warren.internal.declarations;

import dev.warren.internal.events.Subjects;
import dev.warren.saga.SagaModel;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names that a saga's classes give to its key. A name only makes Warren ask, and never selects an instance. */
final class KeyNames {

    private static final Pattern ID_SUFFIX = Pattern.compile("(^id|^uuid|_id|_uuid|Id|ID|Uuid|UUID)$");

    private static final Pattern REFERENCE = Pattern.compile("(^ref|_ref|Ref)(erence)?($|_|[A-Z])");

    /** The field of the data from which the key is made, or an empty string if that is unknown. */
    private final String keyField;

    /** What the key identifies: {@code order} for the field {@code orderId}, and for {@code id} in {@code Order}. */
    private final String entity;

    private final Set<String> ofData;

    /** Less certain than the entity, and empty if the key's field states that. */
    private final Set<String> likely = new HashSet<>();

    /** The words for the process: the names of the saga, of its data, and of the subjects of its own events. */
    private final Set<String> ofProcess = new HashSet<>();

    KeyNames(SagaModel<?> saga, Events events, Optional<SampleKey> sample) {
        keyField = sample.flatMap(SampleKey::field).orElse("");
        String stated = entityOf(keyField);
        entity = stated.isEmpty() ? entityOf(saga.type().getSimpleName()) : stated;
        ofData = Subjects.fields(saga.type())
                .map(it -> entityOf(it.getName()))
                .filter(it -> !it.isEmpty())
                .collect(Collectors.toSet());
        if (sample.isEmpty()) {
            likely.add(entity);
            idFields(saga.type()).findFirst().ifPresent(it -> likely.add(entityOf(it.getName())));
        }
        // These events and the data are made from each other, so a subject that the data lacks is its id.
        var own = new HashSet<Class<?>>(saga.published());
        own.addAll(saga.starts().keySet());
        for (Class<?> type : own) {
            events.definition(type)
                    .subjectProperty()
                    .map(it -> entityOf(it.name()))
                    .filter(it -> !ofData.contains(it))
                    .ifPresent(ofProcess::add);
        }
        if (sample.isEmpty() || (!keyField.isEmpty() && stated.isEmpty())) {
            likely.addAll(ofProcess);
        }
        likely.remove("");
        ofProcess.add(entityOf(saga.name()));
        ofProcess.add(entityOf(saga.type().getSimpleName()));
        ofProcess.remove("");
    }

    /** Returns the field of an event that is named like the key, while its subject is not. */
    Optional<String> rivalOf(Class<?> event, String subject) {
        if (entityOf(subject).endsWith(entity)) {
            return Optional.empty();
        }
        // Beside a subject that is named like the key's field, a field without the suffix is rather a description.
        List<String> fields = idFields(event)
                .map(Field::getName)
                .filter(it -> !keyField.equals(subject) || hasIdSuffix(it))
                .toList();
        Optional<String> certain = first(fields, it -> !keyField.isEmpty() && it.equals(entity));
        return certain.isPresent() || mayBeKey(subject) ? certain : first(fields, likely::contains);
    }

    private static Optional<String> first(List<String> fields, Predicate<String> hasEntity) {
        return fields.stream().filter(it -> hasEntity.test(entityOf(it))).findFirst();
    }

    /** Returns whether a field of an event is named like the field that is known to hold the key. */
    boolean isKey(String field) {
        return !keyField.isEmpty() && entityOf(field).equals(entity);
    }

    boolean mayBeKey(String field) {
        String name = entityOf(field);
        return name.endsWith(entity) || likely.contains(name) || (keyField.isEmpty() && ofData.contains(name));
    }

    /** Banks and payment providers return the caller's key as a reference, behind an id of their own. */
    boolean isReferenceBeside(String subject, String field) {
        String name = entityOf(subject);
        boolean isAboutProcess = subject.equals(keyField)
                || mayBeKey(subject)
                || REFERENCE.matcher(subject).find()
                || (!name.isEmpty() && ofProcess.stream().anyMatch(it -> it.contains(name) || name.contains(it)));
        return !isAboutProcess && REFERENCE.matcher(field).find();
    }

    boolean mentionsEntity(String field) {
        return entityOf(field).contains(entity);
    }

    static boolean hasIdSuffix(String field) {
        return ID_SUFFIX.matcher(field).find();
    }

    static Stream<Field> idFields(Class<?> type) {
        return Subjects.fields(type)
                .filter(it -> IdClasses.isId(it.getType()) && !Subjects.isOfJdk(it.getDeclaringClass()));
    }

    private static String entityOf(String name) {
        return ID_SUFFIX.matcher(name).replaceFirst("").replace("_", "").toLowerCase(Locale.ROOT);
    }
}
