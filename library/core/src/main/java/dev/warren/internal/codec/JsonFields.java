package dev.warren.internal.codec;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Parameter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The properties that one mapper writes or reads for a class.
 *
 * @param knowsKotlin whether the mapper has Jackson's Kotlin module
 * @param isBean false if the class has its own serializer or deserializer, so that the properties do not apply
 */
public record JsonFields(Class<?> owner, boolean knowsKotlin, boolean isBean, List<Property> properties) {
    private static final Set<String> CUSTOMIZING = Set.of("JsonSerialize", "JsonDeserialize", "JsonTypeInfo");

    /** @param member Jackson's name for the field, getter or parameter, before any renaming */
    public record Property(String member, String name, List<String> aliases) {}

    /** Returns whether the mapper converts a field according to its class, and not as an annotation on it says. */
    boolean converts(Field field) {
        return isBean
                && nameOf(field.getName()).isPresent()
                && EventClass.elements(owner)
                        .filter(it -> it instanceof Member member
                                ? EventClass.isAccessor(member, field.getName())
                                : it instanceof Parameter parameter && parameter.getType() == field.getType())
                        .flatMap(it -> Stream.of(it.getDeclaredAnnotations()))
                        .noneMatch(
                                it -> CUSTOMIZING.contains(it.annotationType().getSimpleName()));
    }

    /**
     * Returns the fields that have no property and are not ignored on purpose. Returns none if a property has no field
     * of its name, because it may stand for any of them.
     */
    public List<String> hiddenFields(Set<String> ignored) {
        if (properties.stream().anyMatch(it -> fieldOf(it.member()).isEmpty())) {
            return List.of();
        }
        return EventClass.fields(owner)
                .map(Field::getName)
                .filter(it -> nameOf(it).isEmpty() && !it.contains("$") && !EventClass.ignores(owner, it))
                .filter(it -> ignored.stream()
                        .noneMatch(name -> MisnamedFields.areAlike(name, it) || MisnamedFields.differInIs(name, it)))
                .toList();
    }

    /** Returns the JSON name of the field that a field's, parameter's or accessor's name refers to. */
    public Optional<String> nameOf(String member) {
        Optional<String> field = fieldOf(member);
        return properties.stream()
                .filter(it -> field.isPresent() && fieldOf(it.member()).equals(field))
                .map(Property::name)
                .findFirst();
    }

    /** Returns the field that each JSON name sets, or the member's name if no field matches it. */
    Map<String, String> fieldsByName() {
        var fields = new HashMap<String, String>();
        properties.forEach(it -> fields.put(it.name(), fieldOf(it.member()).orElse(it.member())));
        properties.forEach(it -> it.aliases().forEach(alias -> fields.putIfAbsent(alias, fields.get(it.name()))));
        return fields;
    }

    /** Jackson changes the case and drops "is", and Kotlin appends a suffix to some getters. */
    private Optional<String> fieldOf(String member) {
        List<String> fields = EventClass.fields(owner).map(Field::getName).toList();
        String name = member.replaceFirst("[-$].*", "");
        return fields.contains(name)
                ? Optional.of(name)
                : fields.stream()
                        .filter(it -> it.equalsIgnoreCase(name)
                                || it.toLowerCase(Locale.ROOT).equals("is" + name.toLowerCase(Locale.ROOT)))
                        .findFirst();
    }
}
