package dev.warren.internal.runtime;

import static org.apiguardian.api.API.Status.INTERNAL;

import dev.warren.messaging.MessagingConfiguration;
import dev.warren.messaging.broker.Bindings;
import dev.warren.messaging.broker.Links;
import dev.warren.messaging.database.Transactions;
import dev.warren.messaging.time.Machine;
import io.micrometer.core.instrument.MeterRegistry;
import javax.sql.DataSource;
import org.apiguardian.api.API;

/** What a running service works with. */
@API(status = INTERNAL)
public record Resources(
        MessagingConfiguration configuration,
        DataSource database,
        Transactions transactions,
        Links links,
        Bindings bindings,
        MeterRegistry meters,
        Machine machine) {}
