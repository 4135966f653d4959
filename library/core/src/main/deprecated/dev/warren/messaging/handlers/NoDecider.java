package dev.warren.messaging.handlers;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.Decider;
import dev.warren.messaging.Decision;
import dev.warren.messaging.States;
import java.sql.Connection;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** @deprecated A service that has only handlers needs no decider. */
@Deprecated
@API(status = INTERNAL)
public final class NoDecider implements Decider<String, Object, Object, Void>, States<String, Object, Object> {

    @Override
    public Object toInput(Object event, long sequence) {
        throw noInputs();
    }

    @Override
    public String key(Object input) {
        throw noInputs();
    }

    @Override
    public Decision<Object, Void> decide(@Nullable Object state, Object input, Instant now) {
        throw noInputs();
    }

    @Override
    public Map<String, Object> load(Connection transaction, Collection<Object> inputs) {
        throw noInputs();
    }

    @Override
    public void save(Connection transaction, Collection<Change<Object>> changes) {
        throw noInputs();
    }

    private static IllegalStateException noInputs() {
        return new IllegalStateException("This service has no Decider, so it cannot process commands or store state");
    }
}
