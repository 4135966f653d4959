package dev.warren.messaging.runtime;

import dev.warren.messaging.check.StartupCheck;
import dev.warren.messaging.handlers.HandlerDefinition;
import dev.warren.messaging.instances.Declared;
import dev.warren.messaging.instances.InstanceDeclarations;
import dev.warren.messaging.recurring.Repeats;
import dev.warren.messaging.requests.Answer;
import dev.warren.messaging.requests.Formats;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** What a builder adds to a service. The {@link Engine} starts it once the tables exist. */
@ApiStatus.Internal
public record ApplicationParts(
        StartupCheck check,
        List<HandlerDefinition> handlers,
        List<Declared> sagas,
        InstanceDeclarations.Observer sagaReleases,
        Repeats recurringEvents,
        Formats requestFormats,
        List<Answer<?, ?>> answers) {}
