package dev.warren.saga;

/**
 * What the functions of a {@link SagaDefinition#forEach} step receive: the saga's data, and one item of its list.
 *
 * @param <T> the saga's data
 * @param <E> an item
 * @since 0.1.0
 */
public record Each<T, E>(T data, E item) {

    /** Returns the result for a function that changes the saga's data. */
    public Each<T, E> with(T changed) {
        return new Each<>(changed, item);
    }
}
