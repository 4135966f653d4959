package dev.warren.simulation.generated;

import dev.warren.saga.SagaDefinition;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/** The calls that earlier releases of Warren lack or refuse. Replace this class to run the test against one. */
final class RecentApi {

    private RecentApi() {}

    static <T> SagaDefinition<T> updatesDuring(
            SagaDefinition<T> saga, Class<? extends Note> event, BiFunction<T, Note, T> update, List<String> steps) {
        return saga.updatesOn(
                event, update, steps.getFirst(), steps.stream().skip(1).toArray(String[]::new));
    }

    static <T> SagaDefinition<T> startsAndUpdatesOn(
            SagaDefinition<T> saga,
            Class<? extends Note> event,
            Function<Note, T> start,
            BiFunction<T, Note, T> update) {
        return saga.startsOn(event, start).updatesOn(event, update);
    }

    /** Makes the last sleep or loop conditional. */
    static <T> SagaDefinition<T> when(SagaDefinition<T> saga, Predicate<T> condition) {
        return saga.when(condition);
    }
}
