package dev.warren.internal.runtime;

import dev.warren.internal.handlers.HandlerDefinition;
import dev.warren.internal.health.Declared;
import dev.warren.internal.health.InstanceDeclarations;
import dev.warren.internal.publish.RecurringEvents;
import dev.warren.messaging.requests.Answer;
import dev.warren.messaging.requests.Formats;
import java.util.List;

/** What a builder adds to a service. The {@link Engine} starts it once the tables exist. */
public record ApplicationParts(
        StartupCheck check,
        List<HandlerDefinition> handlers,
        List<Declared> sagas,
        InstanceDeclarations.Observer sagaReleases,
        RecurringEvents recurringEvents,
        Formats requestFormats,
        List<Answer<?, ?>> answers) {}
