package dev.warren.internal.saga;

import com.fasterxml.jackson.databind.JsonNode;
import dev.warren.messaging.Decider;
import dev.warren.saga.DeciderDefinition;
import dev.warren.saga.SagaStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A saga that is written as a decider. Its whole state is the column {@code data}. */
public final class DeciderProgram<S, I, F> implements Program<S, I, F> {

    private final DeciderDefinition.Model<S, I, F> model;
    private final DataFormat<S> format;

    public DeciderProgram(DeciderDefinition.Model<S, I, F> model, JsonCodec codec) {
        this.model = model;
        format = new DataFormat<>(codec, model.type(), model.dataMigrations());
    }

    DeciderDefinition.Model<S, I, F> model() {
        return model;
    }

    @Override
    public String name() {
        return model.name();
    }

    @Override
    public Decider<?, S, I, F> decider() {
        return model.decider();
    }

    @Override
    public SagaStatus status(S state) {
        return step(state) == null ? SagaStatus.COMPLETED : SagaStatus.RUNNING;
    }

    @Override
    public @Nullable String step(S state) {
        return model.step().apply(state);
    }

    @Override
    public @Nullable Instant deadline(S state) {
        return model.deadline().apply(state);
    }

    @Override
    public I onDeadline(String key, S state) {
        return Objects.requireNonNull(model.onDeadline()).apply(state);
    }

    @Override
    public Duration retention() {
        return model.retention();
    }

    @Override
    public Columns write(S state, Map<String, String> formerNames) {
        return new Columns(format.write(state), "{\"version\":" + format.version() + "}");
    }

    @Override
    public S read(@Nullable String json, JsonNode progress) {
        return format.read(String.valueOf(json), StateFormat.version(progress));
    }

    @Override
    public void requireNoLoss(@Nullable String json, JsonNode progress) {
        format.requireNoLoss(String.valueOf(json), StateFormat.version(progress));
    }

    @SuppressWarnings("unchecked") // the effect is one that this decider has requested
    I perform(Object effect) {
        return Objects.requireNonNull(Objects.requireNonNull(model.effects()).perform((F) effect));
    }
}
