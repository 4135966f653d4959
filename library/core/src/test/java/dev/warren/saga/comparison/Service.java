package dev.warren.saga.comparison;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.warren.saga.SagaDefinition;
import dev.warren.saga.comparison.Facts.Data;
import dev.warren.saga.comparison.Facts.Fact;
import dev.warren.saga.store.JsonCodec;
import dev.warren.saga.store.Program;
import dev.warren.saga.store.Programs;
import dev.warren.saga.store.SagaEngine;
import dev.warren.saga.store.StepsProgram;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Map;

/** Creates the engine that a service has for its sagas. */
final class Service implements JsonCodec {

    private static final ObjectMapper JSON = new ObjectMapper();

    private Service() {}

    static SagaEngine of(List<SagaDefinition<Data>> sagas) {
        var programs = sagas.stream()
                .<Program<?, ?, ?>>map(
                        it -> new StepsProgram<>(it.model(), new Service(), event -> ((Fact) event).order(), Map.of()))
                .toList();
        return new SagaEngine(new Programs(programs), Clock.systemUTC());
    }

    @Override
    public String write(Object value) throws IOException {
        return JSON.writeValueAsString(value);
    }

    @Override
    public <T> T read(String json, Class<T> type) throws IOException {
        return JSON.readValue(json, type);
    }
}
