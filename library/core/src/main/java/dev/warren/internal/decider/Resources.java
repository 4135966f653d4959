package dev.warren.internal.decider;

import dev.warren.internal.amqp.Bindings;
import dev.warren.internal.amqp.BrokerConnections;
import dev.warren.internal.events.Machine;
import dev.warren.internal.jdbc.MessagingConfiguration;
import dev.warren.messaging.database.Transactions;
import io.micrometer.core.instrument.MeterRegistry;
import javax.sql.DataSource;

/** What a running service works with. */
public record Resources(
        MessagingConfiguration configuration,
        DataSource database,
        Transactions transactions,
        BrokerConnections links,
        Bindings bindings,
        MeterRegistry meters,
        Machine machine) {}
