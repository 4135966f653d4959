package dev.warren.internal.saga;

import dev.warren.internal.health.Unfinished;
import java.util.List;
import java.util.stream.Stream;

/** What the sagas of a running service share. */
public record SagaServices(
        Calls calls, KnownDefinitions definitions, StrandedInstances stranded, SagaInterceptors interceptors) {

    public static SagaServices of(int concurrency, List<KnownDefinitions.Own> sagas, SagaInterceptors interceptors) {
        var definitions = new KnownDefinitions(sagas);
        return new SagaServices(new Calls(concurrency), definitions, new StrandedInstances(definitions), interceptors);
    }

    public List<Unfinished> unfinished() {
        return Stream.concat(calls.overdue().stream(), stranded.unfinished().stream())
                .toList();
    }
}
