package dev.warren.messaging.batch;

import dev.warren.messaging.MessagingConfiguration;
import dev.warren.messaging.broker.Bindings;
import dev.warren.messaging.broker.Links;
import dev.warren.messaging.database.Transactions;
import dev.warren.messaging.time.Machine;
import io.micrometer.core.instrument.MeterRegistry;
import javax.sql.DataSource;
import org.jetbrains.annotations.ApiStatus;

/** What a running service works with. */
@ApiStatus.Internal
public record Resources(
        MessagingConfiguration configuration,
        DataSource database,
        Transactions transactions,
        Links links,
        Bindings bindings,
        MeterRegistry meters,
        Machine machine) {}
