package dev.warren.internal.runtime;

import com.rabbitmq.client.Address;
import com.rabbitmq.client.ConnectionFactory;
import dev.warren.internal.events.Tracing;
import dev.warren.internal.jdbc.AgedRows;
import dev.warren.internal.jdbc.DatabaseClock;
import dev.warren.internal.jdbc.Schema;
import dev.warren.messaging.database.Transactions;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import javax.sql.DataSource;

/** What the application provides to an {@link Engine}. */
public record Dependencies(
        ConnectionFactory broker,
        List<Address> nodes,
        DataSource database,
        Transactions transactions,
        List<AgedRows> aged,
        MeterRegistry meters,
        Tracing tracing,
        DatabaseClock clock) {

    Dependencies in(Schema schema) {
        return new Dependencies(
                broker, nodes, schema.on(database), schema.on(transactions), aged, meters, tracing, clock);
    }
}
