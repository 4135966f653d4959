package dev.warren.internal.codec;

import java.io.IOException;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;

/** A codec that can read generic types and report which classes it would misread. Thread-safe. */
public interface CheckedCodec {

    byte[] write(Object event) throws IOException;

    Object read(byte[] json, Type type) throws IOException;

    default Object read(ForeignMessage message, Type type) throws IOException {
        return read(message.body(), type);
    }

    /** Fails if a framework that has read the JSON with this codec's mapper has changed or skipped a value. */
    default void check(byte[] json, Type type) throws IOException {
        var unused = read(json, type);
    }

    /** Returns whether this is the application's {@code EventCodec}, whose classes and values are not checked. */
    default boolean isCustom() {
        return false;
    }

    /** Returns whether {@link #write} uses Warren's default mapper. */
    default boolean isDefault() {
        return false;
    }

    /**
     * Returns whether a framework's mapper converts the messages of a type, so that Jackson's rules do not apply.
     *
     * @param isPlain whether they use an existing exchange or queue
     */
    default boolean usesFramework(Type event, boolean isPlain) {
        return false;
    }

    /** Returns whether that mapper is Micronaut Serde, whose JSON Jackson may misread. */
    default boolean usesSerde() {
        return false;
    }

    /** Returns whether that mapper is known to write a number that is 0. */
    default boolean frameworkWritesZeros() {
        return false;
    }

    /** Returns the body of a message, or empty if {@link #write} is responsible for it. */
    default Optional<byte[]> writeWithFramework(Object event, boolean isPlain) throws IOException {
        return Optional.empty();
    }

    /** Returns the properties that the framework's mapper writes for an event class, or for a part of it. */
    default JsonFields frameworkFields(Class<?> type) {
        return new JsonFields(type, false, false, List.of());
    }

    /** Describes the fields of an event that Serde and Jackson are known to encode differently. */
    default List<String> disputedFields(Type event, boolean isPublished) {
        return List.of();
    }

    /** @throws IllegalArgumentException if the framework's mapper would not write all the values of a class */
    default void requireFrameworkContent(Class<?> event, boolean isPlain) {}

    /** Is told at startup of each class whose consumers do not use Warren. */
    default void publishesToExistingExchange(Class<?> event) {}

    /** Is told at startup if the service reads messages that another client may have written. */
    default void consumesExistingQueue() {}

    /** Returns the major version of Jackson that converts an event class. */
    default int jacksonVersion(Class<?> event) {
        return 2;
    }

    /** Returns the fields of the event class, or of a part of it, that are known not to reach its JSON. */
    default List<String> unwrittenFields(Class<?> event, Class<?> type) {
        return List.of();
    }

    /** Returns the fields of the event class, or of a part of it, that are known not to be set from its JSON. */
    default List<String> unreadFields(Class<?> event, Class<?> type) {
        return List.of();
    }

    /** Returns the properties that are written for the event class, or for a part of it. */
    default JsonFields writtenFields(Class<?> event, Class<?> type) {
        return new JsonFields(type, false, false, List.of());
    }

    /** Returns the properties that are read for the event class, or for a part of it. */
    default JsonFields readFields(Class<?> event, Class<?> type) {
        return new JsonFields(type, false, false, List.of());
    }

    /** Returns why no instance of a type can be created, where the type is the event class or part of it. */
    default Optional<String> cannotCreate(Class<?> event, Class<?> type) {
        return Optional.empty();
    }
}
