package dev.warren.internal.saga;

import dev.warren.internal.consume.SagaOrigin;
import dev.warren.saga.SagaCall;
import dev.warren.saga.SagaInput;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The inputs of a saga with steps that only a running service has, beside each {@link SagaInput}. */
sealed interface StepsInput {

    /**
     * @param origin null if no message starts the instance
     * @param event the class of {@code startsOn}; null for a call of {@code startSaga}
     */
    record Start(
            SagaInput start,
            Map<String, String> headers,
            @Nullable SagaOrigin origin,
            @Nullable Class<?> event) implements StepsInput {}

    /** The end of a call that has changed the data in place, with the data's JSON before and after it. */
    record ChangingCall(SagaCall call, Object outcome, String before, String after) implements StepsInput {}

    /** A call has failed while its circuit breaker was opening or open. */
    record Postponed(SagaCall call, SagaInput failure) implements StepsInput {}

    /**
     * @param input what the event has been converted to
     * @param cause the id of the saga command whose handler published the event, or null
     */
    record Delivered(Object event, Object input, @Nullable UUID cause, SagaOrigin origin) implements StepsInput {}

    /** A call was still running when its process stopped. */
    record Interrupted(SagaCall call) implements StepsInput {}

    /** @param attempt of a call whose process is gone, as {@link RunningCalls} names it */
    record Lost(String attempt) implements StepsInput {}

    /** The retry of a call is due while no deadline may expire. */
    record RetryDue() implements StepsInput {}

    record FreePlace(String effect) implements StepsInput {}

    /** @param timeout of a call that has started late; null if it has not started */
    record Rescheduled(SagaCall call, @Nullable Instant timeout) implements StepsInput {}
}
