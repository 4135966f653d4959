package dev.warren.messaging.runtime;

import dev.warren.messaging.check.StartupCheck;
import dev.warren.messaging.handlers.HandlerDefinition;
import dev.warren.messaging.recurring.Repeats;
import dev.warren.messaging.requests.Answer;
import dev.warren.messaging.requests.Formats;
import dev.warren.saga.store.SagaReleaseCheck;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** What a builder adds to a service. The {@link Engine} starts it once the tables exist. */
@ApiStatus.Internal
public record ApplicationParts(
        StartupCheck check,
        List<HandlerDefinition> handlers,
        SagaReleaseCheck sagaReleases,
        Repeats recurringEvents,
        Formats requestFormats,
        List<Answer<?, ?>> answers) {}
